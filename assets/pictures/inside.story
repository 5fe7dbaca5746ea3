rule versioned; nodes 3; log on
show inside
n1+1>m1; m1>n2; m1>n3
n2+1>m2; m2>n1; m2>n3
crash n2
n1+1>m3; keep m3 to n3
