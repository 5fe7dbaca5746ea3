rule operations causal
n1+1>m1
m1>n2
n2-1>m2
m2>n1
m2>n3
keep m1 to n3
