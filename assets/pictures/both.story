rule pn; nodes 3
n1+1>m1
n3+1>m2
m1>n2
m2>n2
m2>n1
m1>n3
