# The front page's question. question.html opens it at the question, and plays the rest by itself.
title: A question about a partition
rule pn; nodes 2; manual off
split America: n1 | Europe: n2
n1+1; n2+1; n2+1
ask: Two servers count a post's likes. While their cable is cut, America gets 1 like and Europe 2. What will they show after the repair?
wrong: 1 like | America does not win. That would lose Europe's likes.
wrong: 2 likes | The larger count does not win. That would lose America's like.
right: 3 likes | Each server counts its own likes separately. They share these counts, and add them up.
caption: The cable is repaired. The servers tell each other what they have counted.
heal everything
say: Both show 3. The copies disagreed for a while, but no like was lost. This is eventual consistency.
