# Time and order
# Follows "Replicas, CRDTs and CAP". Page Down presents it, and N shows the notes.

scene: A cart with timestamps
note: 5 minutes. Ask how replicas could tell which write is newer. Somebody will say "timestamps".
rule lww; names Phone Laptop; manual off
say: Each of Ana's devices stamps her shopping cart with the time. The cart with the latest stamp wins.
ask: Ana adds milk on her phone. She sees it on her laptop, and adds eggs there. Can the eggs get lost?
note: Answer: yes, if the phone's clock is ahead of the laptop's.
note: Misconception: a later write always has a later timestamp.
clock Phone 1 min fast
note: Every clock drifts. Point at the clocks on the cards.
Phone+milk
Laptop+eggs
say: The phone's clock was ahead, so the later write got the earlier stamp and lost. The cause is clock skew.
note: No error was reported. NTP makes the skew small, but cannot remove it, and busy servers write within milliseconds of each other.

scene: Perfect clocks
note: 4 minutes. Grant the class its wish for better clocks.
rule lww; names Phone Laptop
say: Suppose that the clocks are perfect. Ana adds milk on her phone in a tunnel, and later eggs on her laptop.
Phone+milk@10000
Laptop+eggs@20000
ask: The stamps are right this time. What is in the cart after the devices synchronise?
note: Answer: only eggs. The laptop's whole cart replaces the phone's.
note: Misconception: milk and eggs, because wrong clocks were the only problem.
Phone<->Laptop
say: Last writer wins drops the milk. A timestamp tells when a write was made, but not what the writer knew.

scene: Who could have known?
note: 6 minutes. Explain the space–time diagram: a line for each process, a dot for each event and an arrow for each message.
rule pn; names Ana Ben Cem
show diagram
say: Ana, Ben and Cem work on a report. They learn of each other's edits only through messages.
Ana>m1=a
Ana=b
note: Ana edits the report after she has sent it.
m1>Ben=c
Ben>m2=d
ask: Next, Cem receives Ben's message. Which of Ana's events can influence him: a, b, or neither?
note: Answer: only a, through c and d. No path leads from b to Cem.
note: Misconception: b too, because it was earlier; or neither, because Ana never wrote to Cem.
m2>Cem=e
say: A path of lines and arrows leads from event a to event e. We say: "a happens before e".
say: No path leads from b to e, or back. They are concurrent, whatever the wall clock says.
note: Happens-before is a partial order. Concurrent does not mean simultaneous. The milk and the eggs of the last scene were concurrent.

scene: Counting events
note: 7 minutes. We want timestamps that respect happens-before, without any wall clock.
rule pn; names Ana Ben Cem
show diagram lamport
say: They number their events, and send the number along. A cause must get a lower number than its effect.
Ana=a
Ana=b
Ana>m1=c
Ben=d
ask: Ben has counted to 1. Now Ana's message arrives, sent at 3. Which number does its arrival get?
note: Answer: 4, the lowest number above those of c and d.
note: Misconception: 2, Ben's next number; or 3, copied from the message.
m1>Ben=e
say: It gets 4: take the maximum of your number and the message's, and add 1. This is a Lamport clock.
ask: A log lists an event f with the number 1, and e with 4. Does it follow that f happened before e?
note: Answer: no. d and f have the same number, but only d happens before e.
note: Misconception: the rule also holds backwards, so a lower number means "happened before".
Cem=f
say: No: f and e are concurrent. Lamport clocks cannot tell a cause from a concurrent event.
note: With ties broken by name, they do give a total order that respects happens-before.

scene: A count for each person
note: 8 minutes. Read a vector aloud as "how many events of Ana, Ben and Cem I know of".
rule pn; names Ana Ben Cem
show diagram vector
say: Now everybody keeps a list: how many events of Ana, of Ben and of Cem they know of.
Ana=a
Ana>m1=b
Ben=c
ask: Ben is at (0, 1, 0), and m1 was sent at (2, 0, 0). What is Ben's list once m1 has arrived?
note: Answer: (2, 2, 0). Take the maximum of each entry, and then count the arrival in Ben's own.
note: Misconception: (2, 1, 0), which forgets that the arrival is an event.
m1>Ben=d
say: Take the maximum of each entry, and add 1 to your own. This is a vector clock.
ask: Later, f has (3, 0, 0), and g has (2, 3, 1). Which happened before the other?
note: Answer: neither. f is ahead in Ana's entry, and g in the others.
note: Misconception: f, because its sum is lower.
Ben>m2=e
Ana=f
m2>Cem=g
say: Neither: each is ahead in some entry, so they are concurrent. Vector clocks capture happens-before exactly.
note: An event happens before another exactly if no entry is greater and the vectors differ. The price is an entry for each process.

scene: A deposit and a withdrawal
note: 4 minutes. So far we have observed order. Now we need to enforce it. Messages here carry operations, not states. Leave the vectors V and D for the last scene.
rule operations arrival; names Paris Rome
say: A bank's branches send each other every operation, and apply it when it arrives.
Paris+10>m1
Paris-10>m2
ask: Ana deposited €10 in Paris, and then withdrew it. No message is lost. Can Rome see her in debt?
note: Answer: yes, if the withdrawal overtakes the deposit.
note: Misconception: additions commute, so order does not matter. That holds only for the final balance.
m2>Rome
say: Rome shows −10, a balance that Ana never had.
note: TCP keeps order only within a connection. A retry on a new connection, or another route, can still overtake.
m1>Rome
say: The repair: number each sender's messages, and hold back any that come early. This is FIFO delivery.

scene: A joint account
note: 5 minutes. Distinguish arriving from being delivered: in between, a message may wait in a buffer.
rule operations fifo; names Paris Rome Oslo
say: The bank now uses FIFO delivery. Ana deposits €10 in Paris. Ben sees it in Rome, and withdraws it.
Paris+10>m1
m1>Rome
Rome-10>m2
ask: The withdrawal reaches Oslo before the deposit. Does FIFO delivery hold it back?
note: Answer: no. Rome has sent nothing before it, so it is not early.
note: Misconception: FIFO keeps all messages in the order in which they were sent.
m2>Oslo
keep m1 to Oslo; keep m2 to Paris
say: Oslo shows −10. FIFO orders only each sender's own messages, so an effect overtook its cause: a causality violation.

scene: Messages with vectors
note: 6 minutes. The same steps again. These vectors count only operations, unlike the vector clocks, which counted every event.
rule operations causal; names Paris Rome Oslo
say: Now branches check each message's vector V: which operations its sender had applied. Ana deposits €10.
Paris+10>m1
m1>Rome
Rome-10>m2
m2>Oslo
say: Oslo sees that a cause is missing, and buffers the withdrawal. This is causal delivery.
note: Compare V with Oslo's D, which counts what it has delivered. V is ahead in the entry of Paris, which is not the sender.
m1>Oslo
note: The deposit releases the withdrawal, so Oslo was never in debt.
ask: Every branch waits for causes, and pays out only money that it sees. Can the account still go negative?
note: Answer: yes. Paris has not heard of Ben's withdrawal, so Ana can withdraw the same money there.
note: Misconception: causal delivery puts all operations in the same order everywhere.
Paris-10>m3
keep m3; keep m2 to Paris
manual off
say: All show −10. The withdrawals were concurrent, and causal order says nothing about those.
say: To refuse the later withdrawal, branches must agree on a total order before they pay. That takes consensus.
note: Recall the CAP theorem: causal delivery stays available in a partition, and consensus does not.
