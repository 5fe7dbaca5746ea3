# Needs no prior knowledge. Page Down presents it, and N shows the notes.
title: Inside a node

scene: What we build
note: 1 minute. The system is that of the blog post "Implementing Distributed Counter". Ask what a server needs in order to share a number with others, and collect the answers.
board: Several servers share a counter.
board: Each must take clicks, whatever the others do.
board:
board: How does a click get to the others?
board: What if a message is lost?
board: How does a new server find the others?
board: What is left after a crash?
say: We open the servers, or nodes, and look at what they really keep and send.

scene: A click becomes bytes
note: 5 minutes. The nodes are TCP servers on this computer. Their messages wait until you press, so that the class can read them.
rule versioned; nodes 3; log on
show inside
say: Each node has a memory, with the counter, its version and the node's peers. Below it is a log on disk.
note: The log begins with a snapshot of the state, and gets a record for each new state. It matters after a crash.
caption: Somebody clicks + at n1. It raises its counter and its version, and sends both to its peers in a PUSH.
n1+1>m1; keep m1
say: These are the bytes that crossed the socket: 1 for the type, 4 for the version and 8 for the counter.
note: Each pair of hexadecimal digits is a byte, and the most significant byte comes first (big-endian). The sender's address stands apart. Only a connection's first messages have it in full.
caption: The PUSH arrives. Version 1 is higher than version 0, so n2 and n3 take the counter.
m1>n2; m1>n3
ask: Somebody clicks − at n1. What will its next PUSH hold?
wrong: Version 0, counter 0 | The others have version 1, and would ignore that as old.
right: Version 2, counter 0 | Every update raises the version, even if it lowers the counter.
wrong: Version 2, counter −1 | A PUSH holds the counter itself, and not the change.
caption: n1 gets the click on −, and sends its state.
n1-1>m2; keep m2
caption: The PUSH arrives at n2 and n3.
m2>n2; m2>n3
say: The counter is lower, but the version is higher, so they take it. The version alone says what is newer.
ask: n1 gets 20 more clicks before it sends again. How long is that PUSH?
right: 13 bytes | It holds only the latest state, and each field has a fixed length.
wrong: 33 bytes | The fields do not grow. They have room for very large numbers from the start.
wrong: 260 bytes | That would be a message for each click. The latest state makes the earlier ones unnecessary.
caption: n1 counts the clicks, and sends its state.
n1+20>m3; keep m3
say: The message is as short as before. In hexadecimal, version 22 is 16, and the counter 20 is 14.

scene: A lost PUSH
note: 5 minutes. TCP repeats lost packets, but only while its connection lasts. A message is also lost if the receiver's queue is full.
rule versioned; nodes 3; log on
show inside
say: A network may lose any message. Let us see what the nodes do about that.
caption: n1 gets a click, and sends a PUSH to both peers.
n1+1>m1; keep m1
caption: The PUSH reaches n2. Its copy for n3 is lost.
m1>n2; drop m1 to n3
say: n3 is behind, and does not know it. A node sends each PUSH once, and nobody confirms it.
note: Left to itself, n2 would pass the news on at once. Suppose that this PUSH is lost as well.
ask: Nobody clicks again. How can n3 still get the update?
wrong: n1 sends it again | n1 does not know that its PUSH was lost.
wrong: The discovery server has it | That server knows only addresses, and never sees the counter.
right: n3 asks its peers | n3 cannot know when it is behind, so it asks regularly.
caption: We let n3's timer run out. It asks its peers with a PULL, which has type 1 and holds n3's own state.
round at n3
note: Here n3 asks all its peers. Left to itself, a node picks a few at random.
caption: The PULL arrives at n1, which answers with a PUSH.
m2>n1
caption: The answer arrives at n3.
m3>n3
say: Version 1 is higher than n3's version 0, so n3 takes the counter. It has caught up by asking.
ask: The other PULL is still on its way to n2. What will n2's answer change?
right: Nothing | n3 already has that version, so it ignores the answer.
wrong: n3 counts the click again | A PUSH says what the counter is, and not what to add. A repeat does no harm.
caption: n2 answers too. Its version is not higher, so n3 keeps what it has.
m2>n2; m4>n3
say: A PUSH is fast, and the regular PULL makes sure that the update arrives. This repair is called anti-entropy.

scene: A link breaks
note: 4 minutes. To show the real sockets, right-click a node and choose Inspect, before and after the cut.
rule versioned; nodes 3; log on
show inside
say: Each line is a network link. A node opens a TCP connection to each peer to which it sends, and keeps it open.
caption: n1 gets a click, and then another. A connection's first messages carry the sender's whole address.
n1+1>m1; m1>n2; m1>n3; n1+1>m2; m2>n2; m2>n3
caption: n1 gets a further click. By now its peers know the connections, so a single byte stands for the address.
n1+1>m3; keep m3
ask: The link between n1 and n3 breaks now, and is repaired later. What becomes of the PUSH on it?
wrong: TCP delivers it after the repair | TCP repeats packets within a connection. A new connection knows nothing of an earlier connection.
right: It is lost | The connection is closed, and what it had not delivered is gone.
caption: The link breaks, and its connections close.
cut n1-n3
say: The PUSH for n3 is lost. TCP delivers bytes only while their connection lasts.
caption: n2 gets the PUSH, and passes its state on to n3. The update has gone round the cut.
m3>n2; n2>m4; m4>n3
caption: The link is repaired, and n1 sends n3 a new PUSH. That takes a new connection, and so the whole address.
heal n1-n3; n1>m5; keep m5 to n3
say: A new connection does not bring back what an old connection has lost. The nodes must repair that themselves.

scene: A new node joins
note: 3 minutes. Point at the server's list. Heartbeats run in real time, so their ages keep changing while you talk.
rule versioned; nodes 3; log on; manual off
show inside
say: These nodes were configured with each other's addresses. They also send heartbeats to a discovery server.
caption: n1 gets a click, and the others hear of it.
n1+1
ask: A new node, n4, knows only the discovery server's address. What does the server send it?
wrong: The counter | The server never sees the counter. It is no replica.
wrong: The log of every node | The logs stay on the nodes' own disks.
right: Its peers' addresses | With those, n4 can ask its peers for the counter.
caption: n4 starts alone. It registers, gets the list of its peers, and then gets the counter from them.
join
note: The counter may come in a PULL. That also holds its sender's state, and the others ask n4 as soon as they know it.
say: The server only introduces the nodes. The counter never passes through it.
caption: n2 crashes, and its heartbeats stop.
crash n2
say: The server cannot tell a crash from a delay. It removes an entry after 10 seconds without a heartbeat.
note: Wait until n2's entry has expired.

scene: The discovery server fails
note: 3 minutes. Ask first whether the discovery server is a single point of failure.
rule versioned; nodes 3; log on; manual off
show inside
say: The discovery server is a program like any other, so it can fail too.
caption: The discovery server crashes.
crash discovery
ask: n1 gets a click. Do n2 and n3 hear of it?
right: Yes | n1 has its peers in its own memory, and gossip does not pass through the server.
wrong: Not until the server is back | The server only introduces nodes to each other.
caption: n1 gets a click.
n1+1
say: They hear of it as before, because each node has its peers in its own memory.
ask: Now n4 starts. What will it show?
wrong: 1 | Its peers are running, but n4 has none of their addresses.
right: 0 | n4 has no peer list, and no other node knows of n4.
caption: n4 starts, and tries to register.
join
say: n4 stands alone. Without the server, the old nodes carry on, but nobody can join them.
caption: The server restarts with an empty list. All nodes register, and n4 gets its peers and catches up.
restart discovery
say: The server needs no disk, because the nodes fill its list again.

scene: A crash without a log
note: 3 minutes. Ask whether a node needs a disk at all, if its peers have copies.
rule versioned; nodes 3
show inside
say: These nodes have no log. Everything that they know is in their memory.
caption: n1 gets a click, and both peers hear of it.
n1+1>m1; m1>n2; m1>n3
caption: n1 gets 2 more clicks, and says "OK" to each. Neither has reached a peer yet.
n1+2
ask: n1 crashes now, restarts, and pulls from its peers. What will it show?
wrong: 3 | Its peers can give back only what has reached them.
wrong: 0 | It restarts empty, but its peers have the first click.
right: 1 | The later clicks were only in n1's memory.
caption: n1 crashes, and its memory is empty.
crash n1
caption: n1 restarts with 0, and sends a PULL.
restart n1; round at n1
caption: n2 answers with all that it knows.
m2>n2; m3>n1
say: 2 clicks are lost, although n1 said "OK". Replication protects only what has already been sent.

scene: A crash with a log
note: 3 minutes. The log is a real file. A node waits until the disk has the record (fsync), and only then changes its memory and says "OK".
rule versioned; nodes 3; log on
show inside
say: Let us try that again with logs. A log is a file, to which a node appends a record for each new state.
caption: n1 gets a click, and both peers hear of it.
n1+1>m1; m1>n2; m1>n3
caption: n1 gets 2 more clicks. It writes each to its log before it says "OK". Hence the name: write-ahead log.
n1+1; n1+1
caption: n1 crashes. Its memory is empty, but its log is still on the disk.
crash n1
ask: n1 restarts. What will it show before any message arrives?
right: 3 | The log has a record for every click to which n1 said "OK".
wrong: 1 | The log also has the clicks that no peer has heard of.
wrong: 0 | That was so without a log.
caption: n1 restarts, and replays its log, record by record. A snapshot of the result starts a fresh log.
restart n1
caption: Only now does it talk to its peers, and they catch up.
n1>m2; m2>n2; m2>n3
say: No click is lost. The price is a write to the disk before each "OK".

scene: Clicks at the same moment
note: 2 minutes. Nothing fails in this scene.
rule versioned; nodes 3; log on
show inside
say: Our nodes now survive lost messages, cuts and crashes. Is their counter always right?
caption: Ana clicks + at n1, and Ben at n3, at the same moment. Each click is in a log, and gets an "OK".
n1+1>m1; n3+1>m2; keep m1 m2
ask: Every message arrives, and no node crashes. What will the nodes show?
wrong: 2 everywhere | A node takes a counter or ignores it. It never adds it to its own.
right: 1 everywhere | Both messages have the same state: version 1, counter 1.
wrong: Different counters | n1 and n3 have made the same state, so there is nothing to disagree about.
caption: The messages arrive. n1 and n3 each see a version that they already have.
m1>n2; m1>n3; m2>n1; m2>n2
say: There were 2 clicks, but all nodes agree on 1. This is a lost update, and neither TCP nor the log prevents it.

scene: Recap
note: 1 minute. The manual's page "From the post to the code" leads through the code of each part.
board: PUSH        spreads an update at once
board: PULL        repairs what was lost
board: TCP         carries the bytes
board: Discovery   gives a newcomer its peers
board: The log     outlives a crash
board:
board: But a version cannot tell concurrent clicks apart.
say: The lecture "Replicas, CRDTs and CAP" finds a counter that loses no update.
