format: 1
id: push-and-pull
title: {en: Push against pull, de: Push gegen Pull, tr: Push mu pull mu?}
minutes: 5
kind: lesson
idea:
  en: Push starts surely but ends slowly, because most calls reach a node that knows. Pull ends quickly, because the last nodes ask for themselves.
  de: Push beginnt sicher, endet aber langsam, weil die meisten Anrufe informierte Knoten treffen. Pull endet schnell, weil die letzten Knoten selbst fragen.
  tr: Push kesin başlar ama yavaş biter, çünkü aramaların çoğu zaten bilen düğümlere gider. Pull hızlı biter, çünkü son düğümler kendileri sorar.
misconception:
  en: Under push, the number of informed nodes doubles until all are reached.
  de: Bei Push verdoppelt sich die Zahl der informierten Knoten, bis alle erreicht sind.
  tr: Push ile bilen düğüm sayısı, herkese ulaşılana dek ikiye katlanır.
teacher:
  en: Compare the ends of the two curves, not just the winner. Pull needs a request and a reply, so with 30 % loss it is usually slower than push. Push–pull combines both strengths.
  de: Die Enden der beiden Kurven vergleichen, nicht nur den Sieger. Pull braucht Anfrage und Antwort und ist daher bei 30 % Verlust meist langsamer als Push. Push–Pull vereint beide Stärken.
  tr: Yalnızca kazanana bakmayın, iki eğrinin sonlarını karşılaştırın. Pull bir istek ve bir yanıt gerektirir; bu yüzden %30 kayıpta genellikle daha yavaştır. Push–pull ikisinin güçlü yanlarını birleştirir.
needs: {rule: pn, nodes: 30, topology: mesh, gossip: push, seed: 7, hop: 800 ms}
steps:
  - say:
      en: Thirty nodes gossip in rounds. In each round, every node that has the update sends it to one random peer. This is called push. Watch two rounds.
      de: Dreißig Knoten betreiben Gossip in Runden. In jeder Runde sendet jeder Knoten, der das Update hat, es an einen zufälligen Peer. Das heißt Push. Sieh dir zwei Runden an.
      tr: Otuz düğüm turlar hâlinde gossip yapıyor. Her turda, güncellemesi olan her düğüm onu rastgele bir eşe gönderir. Buna push denir. İki turu izle.
    do: [manual on, add 1 at n1, round, round]
    until: rounds = 2
  - say:
      en: Doubling in every round would give 2, 4, 8, 16 and then all 30 nodes.
      de: Eine Verdopplung in jeder Runde ergäbe 2, 4, 8, 16 und dann alle 30 Knoten.
      tr: Sayı her turda ikiye katlansaydı 2, 4, 8, 16 ve sonra 30 düğümün tümü olurdu.
    ask:
      form: choice
      vote: yes
      text:
        en: How many rounds will push need in all?
        de: Wie viele Runden braucht Push insgesamt?
        tr: Push toplam kaç tur sürer?
      options:
        - text: {en: At most five, de: Höchstens fünf, tr: En çok beş}
          right: rounds <= 5
          because:
            en: That takes more calls per round. A caller does not know who is behind, so many calls are wasted.
            de: Dafür braucht es mehr Anrufe je Runde. Ein Anrufer weiß nicht, wer zurückliegt, also sind viele Anrufe nutzlos.
            tr: Bunun için tur başına daha çok arama gerekir. Arayan kimin geride olduğunu bilmez; birçok arama boşa gider.
          world: {gossip: push fanout 4}
        - text: {en: More than five, de: Mehr als fünf, tr: Beşten fazla}
          right: rounds > 5
          because:
            en: The more nodes have the update, the more calls bring nothing new.
            de: Je mehr Knoten das Update haben, desto mehr Anrufe bringen nichts Neues.
            tr: Güncellemeyi bilen düğümler arttıkça yeni bir şey getirmeyen aramalar da artar.
      reveal:
        do: [manual off]
        until: converged and settled
        say:
          en: The last nodes must wait until somebody happens to call them. Even 29 callers all miss the last node in about one round out of three.
          de: Die letzten Knoten müssen warten, bis jemand sie zufällig anruft. Selbst 29 Anrufer verfehlen den letzten Knoten etwa in jeder dritten Runde.
          tr: Son düğümler, biri onları rastlantıyla arayana dek bekler. 29 arayanın hepsi bile son düğümü yaklaşık üç turda bir ıskalar.
  - say:
      en: "A second update spreads by pull: every node asks one random peer for news. One race is partly luck. On average, pull needs 7.5 rounds here, and push 9.2."
      de: "Ein zweites Update verbreitet sich per Pull: Jeder Knoten fragt einen zufälligen Peer nach Neuem. Ein einzelnes Rennen ist auch Glück. Im Mittel braucht Pull hier 7,5 Runden, Push 9,2."
      tr: "İkinci güncelleme pull ile yayılıyor: her düğüm rastgele bir eşe yenilik sorar. Tek yarış biraz da şanstır. Burada pull ortalama 7,5, push ise 9,2 tur sürer."
    do: [remember pushed, gossip pull, add 1 at n1]
    until: total = 2 and converged and settled
  - say:
      en: n31 joins, and is the only node that is behind. The nodes still use pull.
      de: n31 kommt dazu und liegt als einziger Knoten zurück. Die Knoten verwenden weiter Pull.
      tr: n31 katılıyor ve geride olan tek düğüm o. Düğümler hâlâ pull kullanıyor.
    do: [manual on, join, remember joined]
    until: nodes = 31
    ask:
      form: number
      text:
        en: How many rounds will n31 need to catch up?
        de: Wie viele Runden braucht n31, um aufzuholen?
        tr: n31 kaç turda diğerlerine yetişir?
      answer: rounds - rounds at joined
      reveal:
        do: [manual off]
        until: converged and settled
        say:
          en: Whomever n31 asks has the updates, so it needs no luck. The price of pull is that every node asks in every round, even if there is no news.
          de: Wen n31 auch fragt, jeder hat die Updates. Glück ist also nicht nötig. Dafür fragt bei Pull jeder Knoten in jeder Runde, auch wenn es nichts Neues gibt.
          tr: n31 kime sorarsa sorsun güncellemeleri alır; şansa gerek yoktur. Bunun bedeli, yenilik olmasa bile her düğümün her turda sormasıdır.
terms:
  - term: {en: Push, de: Push, tr: Push}
    definition:
      en: Gossip in which a node that has an update sends it to random peers.
      de: Gossip, bei dem ein Knoten sein Update an zufällige Peers sendet.
      tr: Güncellemesi olan düğümün onu rastgele eşlere gönderdiği gossip biçimi.
  - term: {en: Pull, de: Pull, tr: Pull}
    definition:
      en: Gossip in which every node asks random peers for what it lacks.
      de: Gossip, bei dem jeder Knoten zufällige Peers nach dem fragt, was ihm fehlt.
      tr: Her düğümün eksiklerini rastgele eşlerden istediği gossip biçimi.
  - term: {en: Round, de: Runde, tr: Tur}
    definition:
      en: One turn of gossip, in which the nodes make their calls and get the replies.
      de: Ein Durchgang des Gossips, in dem die Knoten anrufen und die Antworten erhalten.
      tr: Düğümlerin aramalarını yapıp yanıtlarını aldığı bir gossip adımı.
exam:
  question:
    en: In a large cluster, a small share p of the nodes lacks an update. What share remains after one round of push, and after one of pull?
    de: In einem großen Cluster fehlt einem kleinen Anteil p der Knoten ein Update. Welcher Anteil bleibt nach einer Runde Push, welcher nach einer Runde Pull?
    tr: Büyük bir kümede düğümlerin küçük bir p oranında güncelleme eksik. Bir push turundan sonra hangi oran kalır, bir pull turundan sonra hangisi?
  answer:
    en: Under push, nearly n callers each miss a node with probability 1 − 1/n, so about p/e remains. Under pull, a node stays behind only if it asks another that is behind, so p² remains. Of 1 %, push leaves 0.37 % and pull 0.01 %.
    de: Bei Push verfehlen fast n Anrufer einen Knoten jeweils mit Wahrscheinlichkeit 1 − 1/n, also bleibt etwa p/e. Bei Pull bleibt ein Knoten nur zurück, wenn auch der gefragte zurückliegt, also bleibt p². Von 1 % lässt Push 0,37 % übrig, Pull 0,01 %.
    tr: Push ile yaklaşık n arayanın her biri bir düğümü 1 − 1/n olasılıkla ıskalar; yaklaşık p/e kalır. Pull ile bir düğüm ancak sorduğu da gerideyse geride kalır; p² kalır. Oran %1 ise push %0,37, pull %0,01 bırakır.
reference: Demers et al., “Epidemic Algorithms for Replicated Database Maintenance”, PODC 1987
claims:
  - id: slower-than-doubling
    says:
      en: Push needs more rounds than doubling would.
      de: Push braucht mehr Runden als eine ständige Verdopplung.
      tr: Push, sürekli ikiye katlanmaya göre daha çok tur sürer.
    holds: rounds at pushed > 5
wrong:
  - {gossip: push fanout 4, fails: slower-than-doubling}
