# Needs no prior knowledge. Page Down presents it, and N shows the notes.
title: Inside a node

scene: What we build
note: 2 minutes. The system is that of the blog post "Implementing Distributed Counter: Part 0: Introduction". Ask what a server needs in order to share a number with others, and collect the answers.
board: Three servers share one counter.
board: Each must take clicks, whatever the others do.
board:
board: How does a click get to the others?
board: What if a message is lost?
board: How does a new server find the others?
board: What is left after a crash?
say: We open the servers, or nodes, and look at what they really keep and send.

scene: A click becomes 13 bytes
note: 5 minutes. The nodes are TCP servers on this computer. Their messages wait until you press, so that the class can read them.
rule versioned; nodes 3; log on
show inside
say: Each node has a memory and a disk. The memory holds the counter, its version, and the node's peers.
caption: Somebody clicks + at n1. It raises its counter and its version, and sends both to its peers in a PUSH.
n1+1>m1; keep m1
say: These are the bytes that crossed the socket: 1 for the type, 4 for the version and 8 for the counter.
note: Two hexadecimal digits are one byte, and the most significant byte comes first (big-endian). The sender's address is not part of the 13 bytes. It is sent once on each connection.
caption: The PUSH arrives. Version 1 is higher than version 0, so n2 and n3 take the counter.
m1>n2; m1>n3
ask: Somebody clicks − at n1. What will its next PUSH hold?
wrong: Version 0, counter 0 | The others have version 1, and would ignore that as old.
right: Version 2, counter 0 | Every update raises the version, also one that lowers the counter.
wrong: Version 2, counter −1 | A PUSH holds the counter itself, and not the change.
caption: n1 subtracts 1, and sends its state.
n1-1>m2; keep m2
caption: The counter is lower, but the version is higher, so n2 and n3 take it.
m2>n2; m2>n3
ask: n1 gets 20 more clicks before it sends again. How long is that PUSH?
right: 13 bytes | It holds only the latest state, and each field has a fixed length.
wrong: 14 bytes | The fields do not grow. The counter's 8 bytes hold up to 18 billion billion.
wrong: 260 bytes | That would be one message for each click. The latest state makes the earlier ones unnecessary.
caption: n1 adds 20, and sends its state.
n1+20>m3; keep m3
say: The message is as short as before. In hexadecimal, version 22 is 16, and the counter 20 is 14.

scene: A lost PUSH, and a PULL
note: 5 minutes. TCP repeats lost packets, but only while its connection lasts. A message is also lost if the receiver's queue is full.
rule versioned; nodes 3; log on
show inside
caption: n1 gets a click, and sends a PUSH to both peers.
n1+1>m1; keep m1
caption: The PUSH reaches n2. The one for n3 is lost.
m1>n2; drop m1 to n3
say: n3 is behind, and does not know it. A node sends each PUSH once, and nobody confirms it.
note: Left to itself, n2 would pass the news on at once. Suppose that this PUSH is lost as well.
ask: Nobody clicks again. How can n3 still get the update?
wrong: n1 sends it again | n1 does not know that its PUSH was lost.
wrong: The discovery server has it | That server knows only addresses, and never sees the counter.
right: n3 asks its peers | n3 cannot know when it is behind, so it asks regularly.
caption: n3's timer runs out, and it asks its peers with a PULL. That has type 1, and holds n3's own state.
round at n3
note: Here n3 asks all its peers. Left to itself, a node picks one or two at random.
caption: The PULL arrives at n1, which answers with a PUSH.
m2>n1
caption: Version 1 is higher than n3's version 0, so n3 takes the counter.
m3>n3
ask: The other PULL is still on its way to n2. What will n2's answer change?
right: Nothing | n3 already has version 1, so it ignores the answer.
wrong: n3 counts 2 | A PUSH says what the counter is, and not what to add. A repeated one does no harm.
caption: n2 answers too. Its version is not higher, so n3 keeps what it has.
m2>n2; m4>n3
say: A PUSH makes an update fast, and the regular PULL makes sure that it arrives. This repair is called anti-entropy.

scene: A cut closes sockets
note: 4 minutes. To show the real sockets, right-click a node and choose Inspect, before and after the cut.
rule versioned; nodes 3; log on
show inside
caption: n1 gets a click, and both peers hear of it. Each link is a pair of TCP connections, one for each direction.
n1+1>m1; m1>n2; m1>n3
caption: n1 gets another click. Its connections are open, so a single byte stands for the sender's address.
n1+1>m2; keep m2
ask: The link between n1 and n3 breaks now, and is repaired later. What becomes of the PUSH on it?
wrong: TCP delivers it after the repair | TCP repeats packets within one connection. A new connection knows nothing of the old one.
right: It is lost | The connection is closed, and what it had not delivered is gone.
caption: The link breaks, and its connections close.
cut n1-n3
caption: n2 gets the PUSH, and passes its state on to n3. The update has gone round the cut.
m2>n2; n2>n3
caption: The link is repaired, and n1 gets a third click. It needs a new connection, so it sends its whole address again.
heal n1-n3; n1+1>m3; keep m3
caption: The PUSH arrives, and all nodes agree.
m3>n2; m3>n3
say: TCP keeps bytes in order while a connection lasts. Across connections, the nodes must repair losses themselves.

scene: A newcomer finds its peers
note: 3 minutes. Point at the server's list. Heartbeats run in real time, so their ages keep changing while you talk.
rule versioned; nodes 3; log on; manual off
show inside
say: The first nodes were configured with each other's addresses. They also send heartbeats to a discovery server, which keeps a list.
caption: n1 gets a click, and the others hear of it.
n1+1
ask: A new node, n4, knows only the discovery server's address. What does the server send it?
wrong: The counter | The server never sees the counter. It is no replica.
right: The addresses of the others | With those, n4 can ask its peers for the counter.
caption: n4 starts alone. It registers, gets the list of its peers, and then gets the counter from them.
join
caption: n2 crashes, and its heartbeats stop.
crash n2
say: The server cannot tell a crashed node from a slow one. It removes an entry after 10 seconds without a heartbeat.
note: Wait until n2's entry has expired.

scene: A newcomer finds nobody
note: 3 minutes. Ask first whether the discovery server is a single point of failure.
rule versioned; nodes 3; log on; manual off
show inside
caption: The discovery server crashes.
crash discovery
ask: n1 gets a click. Do n2 and n3 hear of it?
right: Yes | n1 has its peers in its own memory, and gossip does not pass through the server.
wrong: Not until the server is back | The server only introduces nodes to each other.
caption: n1 gets a click.
n1+1
ask: Now n4 starts. What will it show?
right: 0 | n4 has no peer list, and no other node knows of n4.
wrong: 1 | Its peers are running, but n4 has none of their addresses.
caption: n4 starts, and tries to register.
join
say: n4 runs, but stands alone. Without the server, the old nodes carry on, and no new one can join them.
caption: The server restarts with an empty list. All nodes register, and n4 gets its peers and catches up.
restart discovery
say: The server needs no disk, because the nodes fill its list again.

scene: A crash without a log
note: 2 minutes. These nodes keep nothing on disk.
rule versioned; nodes 3
show inside
caption: n1 gets a click, and both peers hear of it.
n1+1>m1; m1>n2; m1>n3
caption: n1 gets two more clicks, and says "OK" to each. Neither has reached a peer yet.
n1+2
ask: n1 crashes now, restarts, and pulls from its peers. What will it show?
wrong: 0 | It restarts with 0, but its peers have the first click.
right: 1 | The last two clicks were only in n1's memory.
wrong: 3 | Its peers can give back only what has reached them.
caption: n1 crashes, and its memory is empty.
crash n1
caption: n1 restarts with 0, and sends a PULL.
restart n1; round at n1
caption: n2 answers with all that it knows.
m2>n2; m3>n1
say: Two clicks are lost, although n1 said "OK". Replication protects only what has already been sent.

scene: A crash with a log
note: 3 minutes. The log is a real file. A node waits until the disk has the record (fsync), and only then changes its memory and says "OK".
rule versioned; nodes 3; log on
show inside
caption: The same again, with logs. n1 gets a click, and both peers hear of it.
n1+1>m1; m1>n2; m1>n3
caption: n1 gets two more clicks. It writes each to its log before it says "OK", so this is called a write-ahead log.
n1+1; n1+1
caption: n1 crashes. Its memory is empty, but its log is still on the disk.
crash n1
ask: n1 restarts. What will it show before any message arrives?
wrong: 0 | That was so without a log.
wrong: 1 | The log also has the clicks that no peer has heard of.
right: 3 | The log has a record for every click to which n1 said "OK".
caption: n1 restarts, and replays its log, record by record.
restart n1
caption: Only now does it talk to its peers, and they catch up.
n1>m2; m2>n2; m2>n3
say: No click is lost. The price is a write to the disk before each "OK".

scene: What is still wrong
note: 2 minutes. Nothing fails in this scene.
rule versioned; nodes 3; log on
show inside
caption: Ana clicks + at n1, and Ben at n3, at the same moment. Both clicks are in a log, and both get an "OK".
n1+1>m1; n3+1>m2; keep m1 m2
ask: Every message arrives, and no node crashes. What will the nodes show?
wrong: 2 everywhere | A node takes a counter or ignores it. It never adds one to its own.
right: 1 everywhere | Both messages have the same 13 bytes: version 1, counter 1.
wrong: Different counters | n1 and n3 have made the same state, so there is nothing to disagree about.
caption: The messages arrive. n1 and n3 each see a version that they already have.
m1>n2; m1>n3; m2>n1; m2>n2
say: There were 2 clicks, but all nodes agree on 1. This is a lost update, and neither TCP nor the log prevents it.

scene: Recap
note: 1 minute. The manual's page "From the post to the code" leads through the code of each part.
board: PUSH        spreads an update at once
board: PULL        repairs what was lost
board: TCP         carries the 13 bytes
board: Discovery   gives a newcomer its peers
board: The log     outlives a crash
board:
board: But one version cannot tell two clicks apart.
say: The lecture "Replicas, CRDTs and CAP" finds a counter that loses no update.
