# Gossip
# Needs a little probability. Page Down presents it, and N shows the notes.
# Each seed gives a typical run. Another seed changes the numbers in the words.

scene: Tell everybody yourself
note: 5 minutes. The problem of this lecture: a server has an update, and all the others need it. On the cards, 1 means "has it".
rule operations arrival; nodes 5
say: n1 blocks a stolen credit card, and sends the update to each of the other servers itself.
n1+1>m1
m1>n2
crash n1
ask: n1 crashed when only n2 had the update. The network is fine. When will the others get it?
note: Answer: never. Only n1 was responsible for it, and n2 does not pass it on.
note: Misconception: TCP is reliable, so it will arrive. But a crashed machine retransmits nothing.
manual off
say: Never: 3 servers still accept the card. A broadcast that depends on its sender is only best-effort broadcast.
note: Collect repairs. If everybody forwards to everybody, it is reliable, but costs about n² messages.

scene: Tell a random peer
note: 8 minutes. Nobody keeps a list of who knows. Amber servers lack the update, and a bold arrow brings it.
rule pn; nodes 25; seed 1; gossip push
say: There are 25 servers. In each round, every server that has the update sends it to a random peer.
n1+1
round
round
round
ask: 1, 2, 4, 8 servers know, after 3 rounds. In which round will the last of the 25 hear?
note: Answer: round 9 in this run. The mean is 8.7.
note: Misconception: round 5, because the number keeps doubling.
manual off
say: Round 9 in this run. Push gossip starts fast and ends slowly, as most late calls reach a server that knows.
note: Trace the S-curve. Near the end, a server is missed by all calls of a round with a probability of about 1/e, or 37%.

scene: The company grows
note: 5 minutes. Have everybody write down a guess before you run it.
rule pn; nodes 100; seed 1; gossip push; manual off
say: The company now has 100 servers. They push to random peers, as before.
ask: 25 servers needed about 9 rounds. How many do 100 need?
note: Answer: 12 in this run. The mean is 12.3.
note: Misconception: 36, in proportion to the servers.
n1+1
say: Only 12 in this run, and 1,000 servers need about 18 on average. Gossip takes logarithmic time.
note: Push takes about log₂ n rounds to reach most servers, and ln n more to find the rest.

scene: Ask a random peer
note: 7 minutes. The calls are as random as before, but now the update travels in the reply.
rule pn; nodes 25; seed 7; gossip pull
say: Back to 25 servers. Now nobody tells: in each round, every server asks a random peer for news.
n1+1
round
note: Nobody happened to ask n1.
round
round
ask: After 3 rounds, only 4 servers know. Push had 8, and ended in round 9. Which finishes sooner?
note: Answer: pull, in round 7 of this run. Its mean is 7.1, against 8.7 for push, but a single race can go either way.
note: Misconception: whatever starts more slowly must end later.
manual off
say: Round 7 in this run. Pull gossip ends fast, as the last servers almost surely ask a peer that knows.
note: If a share p lacks the update, about p² lacks it after a round of pull. Late in push, it is about p/e.
note: The price: servers keep asking when there is no news. Push–pull tells and asks in the same call, and its mean is 4.8 rounds.

scene: A rack loses power
note: 6 minutes. This is the crash of the opening scene, only worse.
rule pn; nodes 25; seed 4; gossip push; manual off
say: The servers push again, on a bad day: a rack loses power, and then n1 crashes just after its first call.
crash n2; meanwhile crash n3; meanwhile crash n4; meanwhile crash n5
manual on
n1+1
round
crash n1
ask: The source is dead, and the others still call dead servers. How many of the 20 survivors will hear?
note: Answer: all 20, by round 11 in this run. A call to a dead server is merely wasted.
note: Misconception: somebody must detect the crashes and repair the routes.
manual off
say: All 20, although nobody noticed the crash. Redundant random calls give fault tolerance.
note: Ask when it would have failed: if every server with the update had crashed.

scene: Knowing when to stop
note: 9 minutes. So far, Hearsay ended the rounds when everybody knew. A real server cannot see that.
rule pn; nodes 25; seed 1; gossip push stop after 1; manual off
say: Servers cannot push an update for ever. So each stops as soon as it calls a peer that already knows.
ask: Nothing crashes, and no message is lost. How many of the 25 servers will hear?
note: Answer: 20 in this run. On average, 18% are missed, and a larger cluster misses about the same share.
note: Misconception: all, because servers stop only when the news is old.
n1+1
note: A square server has stopped.
say: In this run, 5 never hear. This protocol is rumour mongering, and the share that it misses is the residue.
note: It is cheap: 40 pushes, against 111 without stopping. Stopping after 2 useless calls in a row leaves a mean residue of 4%.
say: As a safety net, every server now and then asks a random peer for whatever it has missed.
gossip pull
say: Rumours spread an update cheaply, and regular comparison repairs the rest. That repair is anti-entropy.

scene: Local calls only
note: 5 minutes. Random calls cross expensive long-distance links, so it is tempting to avoid them.
rule pn; nodes 25; topology ring; seed 6; gossip push; manual off
say: To save long-distance traffic, the 25 servers form a ring. Each pushes to a random neighbour.
ask: Each server calls as often as before, when push took about 9 rounds. How many does it take now?
note: Answer: 25 in this run. The farthest servers are 12 hops away, and only the servers at the ends of the informed arc can find a new listener.
note: Misconception: about the same, because the rate of calls decides the speed.
n1+1
say: 25 rounds in this run. Gossip needs distant peers: it cannot beat the network's diameter, here 12 hops.
say: Random calls spread an update fast, survive crashes and need no leader. These are epidemic protocols.
note: The price is redundant messages, and a deadline that holds only with high probability.
