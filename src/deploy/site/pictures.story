# The site's pictures. Site finds each scene by its title, and draws its end.

scene: question
rule pn; nodes 2; manual off
split America: n1 | Europe: n2
n1+1; n2+1; n2+1

scene: replicas
rule pn; nodes 5; manual off
split America: n1 n4 n5 | Europe: n2 n3
n1+1; n1+1; n1+1; n2+1

scene: gossip
rule pn; nodes 25; seed 1; gossip push
n1+1
round; round; round; round

scene: time
names Ana Ben Cem
Ana>m1
Cem>m2
m1>Ben
m2>Ben
Ben>m3
m2>Ana
m3>Cem

scene: inside
rule versioned; nodes 2; log on
n1+1>m1; keep m1
