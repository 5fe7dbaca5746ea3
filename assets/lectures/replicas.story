# Replicas, CRDTs and CAP
# Needs no prior knowledge. Page Down presents it, and N shows the notes.

scene: Likes on five servers
note: 4 minutes. Begin with why we keep copies: they are close to the users, and they survive a crash.
rule pn; nodes 5
say: Each server keeps a replica of a post's likes, and answers without asking the others.
ask: Ana likes the post at n1 and gets "OK". Then Ben reads at n3. Must he see her like?
note: Answer: no. n1 says "OK" before any other server knows.
note: Misconception: "OK" means that the whole system has the update.
n1+1>m1; keep m1
note: The messages wait, so that the class can look at a moment that usually lasts milliseconds.
read at n3
say: Ben reads 0, because the like is still on its way. This is a stale read.
manual off
say: If updates stop and messages get through, all replicas come to agree: eventual consistency.
note: The promise has no deadline, and says nothing about the reads in between.

scene: A broken cable
note: 4 minutes. Point at the ports on the cards. The nodes are servers on this computer, and the messages are bytes on their sockets.
rule pn; nodes 5; manual off
say: These are real servers, with real TCP connections. Watch a like travel from n1 to n3.
n1+1
cut n1-n3
note: The cut really closes the link's TCP connections. To show a node's sockets, right-click it and choose Inspect.
ask: The link between n1 and n3 stays cut. Somebody likes the post at n1. Will n3 ever know?
note: Answer: yes. The other servers pass the like on.
note: Misconception: an update must come from the server that made it.
n1+1
say: Yes: replicas pass on what they hear, so any path will do. This is gossip.
note: Let a student choose further links to cut. Click them, add a like, and then return to the story.

scene: The highest version wins
note: 6 minutes. Ask how a server should choose between its own count and a count that arrives. Somebody will say "take the newer".
rule versioned; nodes 3; manual off
say: A simple design: each like raises the count and its version. The highest version wins.
n1+1
ask: Ben likes the post at n1, and Cem at n2, at the same moment. What will the servers show?
note: Answer: 2. Each of these servers makes version 2 with the count 2, so neither sees news in the other's message.
note: Misconception: 3, because no message is lost and no server fails.
together n1 +1, n2 +1
say: There were 3 likes, but all servers agree on 2. This is a lost update.
note: Agreement is not correctness. Let students look for a repair. Adding the counts fails, because it counts the shared like again.

scene: An entry for each server
note: 7 minutes. This is the G-counter. Hearsay's PN-counter keeps a further set of entries for decrements.
rule pn; nodes 2
say: A repair: each server counts its own likes in its own entry, and shows the sum of all entries.
n2+1
n1+1>m1
n1+1>m2
m2>n2
ask: m2 has overtaken m1. What will n2 show when m1 arrives at last?
note: Answer: still 3. m1 says that n1's entry is 1, and n2 already knows that it is 2.
note: Misconception: 4 if messages are added, or 2 if the last message overwrites the entry.
m1>n2
say: Still 3. An entry only grows, so a merge keeps the maximum of each entry.
n2>m3
m3>n1
ask: The network delivers m3 to n1 again. Will its likes be counted again?
note: Answer: no. The maximum of a number and itself is that number.
note: Misconception: the receiver must remember which messages it has seen.
m3>n1
say: Order and duplicates do not matter to this merge. The counter is a conflict-free replicated data type: a CRDT.
note: Write on the board: the merge is commutative, associative and idempotent, and updates only move the state upwards.

scene: The ocean cable fails
note: 4 minutes. Unlike the broken cable, this fault leaves no path between the sides.
rule pn; nodes 5; manual off
say: n2 and n3 are in Europe, and the others in America. Every link across the ocean fails: a partition.
split n1 n4 n5 | n2 n3
n1+1
n2+2
ask: America shows 1, and Europe 2. What will they show when the network heals?
note: Answer: 3. The sides raised different entries.
note: Misconception: the larger side wins, or the maximum is taken of the totals.
heal everything
say: All 3 likes count. The sides disagreed for a while, but every server kept answering: availability.

scene: Ask a majority
note: 8 minutes. Stale likes are harmless, but a stale bank balance is not. Majorities overlap, so a majority read meets every confirmed write.
rule pn; nodes 5; consistency majority; manual off
say: A bank wants no stale reads. So each read and write waits for a quorum: 3 of the 5 servers.
split n1 n4 n5 | n2 n3
ask: Ana deposits €1 at n1, and Ben €2 at n2. Who gets "OK"?
note: Answer: only Ana. Her side has 3 servers, and Ben's has 2.
note: Misconception: nobody, since servers are missing; or everybody, since no server has crashed.
n1+1
n2+2
note: Ben's write waits for its timeout. Meanwhile, ask what n2 could honestly tell him.
say: In a partition, replicas cannot act as a single copy and also answer everywhere. This is the CAP theorem.
note: The likes gave up consistency, and the bank gave up availability. Partitions are not a choice.
note: CAP's consistency is linearizability. Overlapping quorums alone fall short of it: a read must also make sure that a majority holds what it returns.
ask: Ana got "OK", and Ben a timeout. What is the balance after the network heals?
note: Answer: €3. Ben's write was never undone, and now it spreads. Had he tried again, his retry would count as well.
note: Misconception: €1, because a timeout means that the write failed.
heal everything
say: It is €3. A timeout undoes nothing. It only leaves the client with an unknown outcome.

scene: A shopping cart
note: 6 minutes. A shop chooses availability, because a cart that refuses an item loses a sale. But unlike likes, changes to a cart can conflict.
rule siblings; names Phone Laptop; manual off
say: Ana shops on her phone and her laptop. If versions of her cart conflict, the shop keeps them all.
Phone+milk
split Phone | Laptop
Phone-milk
Laptop+eggs
ask: Offline, she removed the milk on the phone and added eggs on the laptop. What is in the merged cart?
note: Answer: eggs and milk. The laptop's version still contains the milk, and the cart shows the union.
note: Misconception: only eggs, because a design that keeps every version loses nothing.
heal everything
say: The milk is back! Concurrent versions are called siblings, and their union forgets what was removed.
note: Amazon's Dynamo had this anomaly. Ask what the merge would need to know to tell "removed" from "never added".

scene: A tag for each add
note: 6 minutes. Begin with the same steps as before, and point at the tags on the cards. The legend calls them dots.
rule or-set; names Phone Laptop; manual off
say: Now each add gets a unique tag, and a remove cancels tags. Ana does the same again.
Phone+milk
split Phone | Laptop
together Phone -milk, Laptop +eggs
heal everything
say: This time the milk stays removed. Now for a real conflict.
split Phone | Laptop
Laptop+eggs
Phone-eggs
ask: She added eggs again on the laptop, and later removed them on the phone. Does she get eggs?
note: Answer: yes. The phone cancelled only the tag that it had seen, and the laptop's new tag survives.
note: Misconception: the later action wins. This rule uses no clock.
heal everything
say: A remove cancels only the adds that it has seen, so a concurrent add wins: the observed-remove set, or OR-Set.
say: Replicas can wait for each other, or answer at once and merge later. A CRDT makes them converge.
note: Close by asking which the class would choose for a playlist, and which for the last seat on a flight.
