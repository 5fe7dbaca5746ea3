# How does an update reach the other replicas? See docs/first-lecture.md.
rule pn; nodes 5; manual off
n1+1
n2+1; meanwhile n4+1
