nodes 5; manual off
split n1 n4 n5 | n2 n3
n1+1
n2+2
heal all
