rule pn; nodes 3
n1+1>m1
n3+1>m2
m2>n1
keep m1
keep m2 to n2
