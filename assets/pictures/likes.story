title: Counting likes

scene: Two likes at once
rule versioned; nodes 3; manual off
say: Three servers count the likes of one post. The highest version wins.
ask: Two people like the post at once. What will the servers show?
wrong: 2 | Both servers make version 1, so neither sees any news.
right: 1 | The two states look the same, so one like is lost.
note: Most say 2. Let them vote first.
caption: Ana and Ben click at the same moment.
together n1 +1, n2 +1
say: They agree, but on 1. This is a lost update.

scene: A partition
nodes 5; manual off
split n1 n2 | n3 n4 n5
n1+1
n3+2
say: Each side knows only its own likes.
heal all
say: Every server keeps the larger count of each entry, so none is lost.
