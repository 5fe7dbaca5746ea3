# Lecturers keep files like this one, so it must keep its meaning.
title: Counting likes

scene: What we will see
board: 1. A count that loses likes
board: 2. A count that cannot

scene: Two likes at once
rule versioned; nodes 3; manual off
board: on a like:    count += 1; version += 1
board: on a message: keep the higher version
ask: Two people like a post at once. What will the servers show?
wrong: 2 | Both servers make version 1, so neither sees news in the other's message.
right: 1 | The two states look the same, so one like is lost.
note: Confidential: let them vote first.
caption: Ana and Ben click at the same moment.
together n1 +1, n2 +1
say: They agree, but on 1. This is a lost update.
caption: Later likes follow each other.
n1+1; n2+1
