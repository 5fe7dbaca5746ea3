# Lecturers keep files like this one, so it must keep its meaning.
scene: A lost update
rule versioned; nodes 2
say: Two servers count the likes of post #1; the highest version wins.
n1+1 n2+1  # at once
ask: What will the servers show?
note: Confidential: most say 2.
n1<->n2
start over with pn
n1+1 n2+1 n1<->n2

# The title is no markup, and its n1 is no name.
Scene: <b>n1's</b> "Işık" {0} 购物车
rule or-set; names Köln Ayşe
show diagram vector
Köln+milk>m1
note: Confidential: m1 is still on its way.
m1>Ayşe

scene:
n1+5
