rule pn; nodes 3
n1+1>m1
m1>n2
n3+1>m2
keep m1 to n3
keep m2
