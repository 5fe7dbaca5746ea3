format: 1
id: wrong-clock
title: {en: A wrong clock, de: Eine falsche Uhr, tr: Yanlış bir saat}
minutes: 5
kind: lesson
idea:
  en: With physical clocks, last writer wins can lose a write even without concurrency. Logical timestamps prevent that, but they still lose one of two concurrent writes.
  de: Mit physischen Uhren kann Last Writer Wins sogar ohne Nebenläufigkeit einen Schreibzugriff verlieren. Logische Zeitstempel verhindern das, verlieren aber weiterhin einen von zwei nebenläufigen Schreibzugriffen.
  tr: Fiziksel saatlerle son yazan kazanır kuralı, eşzamanlılık olmadan da yazma kaybedebilir. Mantıksal zaman damgaları bunu önler, ama eşzamanlı iki yazmadan birini yine kaybeder.
misconception:
  en: Last writer wins is safe as long as the network works.
  de: Last Writer Wins ist sicher, solange das Netz funktioniert.
  tr: Ağ çalıştığı sürece son yazan kazanır kuralı güvenlidir.
teacher:
  en: Real clocks usually differ by milliseconds, which is enough for writes in quick succession. Hearsay’s rule always uses the node’s clock, so page 4 imitates a logical timestamp by moving that clock. Ask whether a greater Lamport timestamp proves that a write has seen another.
  de: Echte Uhren weichen meist um Millisekunden ab, was bei schnell aufeinanderfolgenden Schreibzugriffen genügt. Hearsays Regel verwendet immer die Uhr des Knotens, deshalb ahmt Seite 4 einen logischen Zeitstempel durch Verstellen der Uhr nach. Fragen, ob ein größerer Lamport-Zeitstempel beweist, dass ein Schreibzugriff einen anderen kannte.
  tr: Gerçek saatler genellikle milisaniyelerle ayrışır; art arda gelen yazmalar için bu yeterlidir. Hearsay’in kuralı hep düğümün saatini kullanır; bu yüzden 4. sayfa saati ileri alarak mantıksal zaman damgasını taklit eder. Daha büyük bir Lamport damgasının, bir yazmanın diğerini gördüğünü kanıtlayıp kanıtlamadığını sorun.
needs: {rule: lww, nodes: 3, topology: mesh, hop: 1.2 s}
steps:
  - say:
      en: This time there is no partition, and the customers take turns. The greater timestamp still wins, but n1’s clock is five minutes fast. Anna adds milk at n1.
      de: Diesmal gibt es keine Partition, und die Kunden wechseln sich ab. Weiterhin gewinnt der größere Zeitstempel, aber die Uhr von n1 geht fünf Minuten vor. Anna fügt bei n1 Milch hinzu.
      tr: Bu kez bölünme yok ve müşteriler sırayla yazıyor. Yine büyük zaman damgası kazanıyor, ama n1’in saati beş dakika ileri. Anna n1’de süt ekliyor.
    do: [clock n1 5 min fast, add milk at n1]
    until: has(every, milk)
  - say:
      en: Emil sees the milk at n2, whose clock is correct. He is about to add eggs there. What will the cart contain?
      de: Emil sieht die Milch bei n2, dessen Uhr richtig geht. Gleich fügt er dort Eier hinzu. Was liegt danach im Warenkorb?
      tr: Emil, saati doğru olan n2’de sütü görüyor. Birazdan orada yumurta ekleyecek. Sepette ne olacak?
    ask:
      form: choice
      vote: yes
      options:
        - text: {en: Milk and eggs, de: Milch und Eier, tr: Süt ve yumurta}
          right: cart(every) = items(milk, eggs)
          because:
            en: Emil writes later, but the rule sees only timestamps. His clock would have to be ahead of n1’s.
            de: Emil schreibt später, aber die Regel sieht nur Zeitstempel. Seine Uhr müsste der von n1 voraus sein.
            tr: Emil daha sonra yazıyor, ama kural yalnızca zaman damgalarını görür. Saatinin n1’inkinden ileri olması gerekirdi.
          world: {do: [clock n2 6 min fast]}
        - text: {en: Only milk, de: Nur Milch, tr: Yalnızca süt}
          right: cart(every) = items(milk)
          because:
            en: Emil’s write is later, but its timestamp is smaller.
            de: Emil schreibt später, aber sein Zeitstempel ist kleiner.
            tr: Emil’in yazması daha sonra, ama zaman damgası daha küçük.
      reveal:
        do: [add eggs at n2]
        until: clicks(n2) > 0 and settled
        say:
          en: Emil’s write looked older than the cart that he had seen, so even n2 discarded it. A difference between clocks is called clock skew.
          de: Emils Schreibzugriff wirkte älter als der Korb, den er gesehen hatte. Deshalb verwarf ihn sogar n2. Eine Abweichung zwischen Uhren heißt Uhrenversatz.
          tr: Emil’in yazması, gördüğü sepetten daha eski göründü; bu yüzden n2 bile onu attı. Saatler arasındaki farka saat kayması denir.
  - say:
      en: n1’s clock is corrected, so all clocks agree. Emil is about to add eggs at n2 again. What will the cart contain?
      de: Die Uhr von n1 wird korrigiert, alle Uhren stimmen also. Gleich fügt Emil bei n2 erneut Eier hinzu. Was liegt danach im Warenkorb?
      tr: n1’in saati düzeltiliyor; artık tüm saatler aynı. Emil n2’de yeniden yumurta ekleyecek. Sepette ne olacak?
    do: [clock n1 correct]
    ask:
      form: cart
      answer: cart(n2)
      reveal:
        do: [add eggs at n2, wait until clicks(n2) > 1, wait, remember retried]
        say:
          en: The stored cart still has its timestamp from the future. Every write is lost until the clocks catch up with it.
          de: Der gespeicherte Korb trägt noch seinen Zeitstempel aus der Zukunft. Jeder Schreibzugriff geht verloren, bis die Uhren ihn einholen.
          tr: Saklanan sepet hâlâ gelecekten gelen zaman damgasını taşıyor. Saatler ona yetişene dek her yazma kaybolur.
  - say:
      en: The cure is to stamp each write higher than every timestamp that its node has seen. This is called a logical timestamp. We imitate one by moving n2’s clock forward, and Emil’s eggs stay.
      de: "Abhilfe: Jeder Schreibzugriff erhält einen größeren Zeitstempel als alle, die sein Knoten kennt. Das nennt man einen logischen Zeitstempel. Wir ahmen ihn nach, indem wir die Uhr von n2 vorstellen. Emils Eier bleiben."
      tr: Çözüm, her yazmaya düğümünün gördüğü tüm damgalardan büyük bir damga vermektir. Buna mantıksal zaman damgası denir. n2’nin saatini ileri alarak bunu taklit ediyoruz ve Emil’in yumurtası kalıyor.
    do: [clock n2 6 min fast, add eggs at n2]
    until: has(every, eggs)
  - say:
      en: With logical timestamps, a write always beats the writes that it has seen. But concurrent writes get ordered too, so one is still lost. A single number cannot reveal that two writes were concurrent.
      de: Mit logischen Zeitstempeln schlägt ein Schreibzugriff stets alle, die er kennt. Doch auch nebenläufige werden geordnet, einer geht also weiterhin verloren. Eine einzelne Zahl verrät nicht, dass zwei Schreibzugriffe nebenläufig waren.
      tr: Mantıksal zaman damgalarıyla bir yazma, gördüğü yazmaları her zaman yener. Ama eşzamanlı yazmalar da sıralanır; biri yine kaybolur. Tek bir sayı, iki yazmanın eşzamanlı olduğunu gösteremez.
terms:
  - term: {en: Clock skew, de: Uhrenversatz, tr: Saat kayması}
    definition:
      en: The difference between two clocks at the same instant.
      de: Der Unterschied zwischen zwei Uhren im selben Augenblick.
      tr: İki saatin aynı andaki farkı.
  - term:
      en: Logical (Lamport) timestamp
      de: Logischer Zeitstempel (Lamport)
      tr: Mantıksal (Lamport) zaman damgası
    definition:
      en: The greatest timestamp that the node has seen, plus one. If a happens before b, then a has the smaller timestamp. The reverse need not hold.
      de: Der größte Zeitstempel, den der Knoten kennt, plus eins. Geht a kausal b voraus, hat a den kleineren Zeitstempel. Die Umkehrung gilt nicht.
      tr: Düğümün gördüğü en büyük zaman damgasının bir fazlası. a, b’den önce oluyorsa a’nın damgası küçüktür. Tersi geçerli olmayabilir.
exam:
  question:
    en: B reads A’s write, stamped 100, from a last-writer-wins register. B then writes while its clock shows 90. What happens? What would logical timestamps change, and what would they not?
    de: B liest aus einem Last-Writer-Wins-Register den Wert von A mit Zeitstempel 100. Dann schreibt B, während seine Uhr 90 zeigt. Was geschieht? Was würden logische Zeitstempel ändern, was nicht?
    tr: B, son yazan kazanır yazmacından A’nın 100 damgalı yazmasını okuyor. Sonra saati 90’ı gösterirken yazıyor. Ne olur? Mantıksal zaman damgaları neyi değiştirir, neyi değiştirmez?
  answer:
    en: B’s write is lost, because 90 < 100. With a logical timestamp, such as max(clock, greatest timestamp seen + 1), it is stamped 101 and wins. Concurrent writes are still ordered arbitrarily, with ties broken by replica ID, and all but one are lost.
    de: Der Wert von B geht verloren, denn 90 < 100. Mit einem logischen Zeitstempel wie max(Uhr, größter bekannter Zeitstempel + 1) erhält er 101 und gewinnt. Nebenläufige Schreibzugriffe werden weiterhin willkürlich geordnet, bei Gleichstand nach Replikat-ID, und nur einer bleibt erhalten.
    tr: 90 < 100 olduğu için B’nin yazması kaybolur. max(saat, görülen en büyük damga + 1) gibi bir mantıksal damgayla 101 alır ve kazanır. Eşzamanlı yazmalar yine keyfî sıralanır, eşitlik replika kimliğiyle bozulur ve yalnızca biri kalır.
reference: Lamport, “Time, Clocks, and the Ordering of Events in a Distributed System”, Communications of the ACM, 1978
claims:
  - id: eggs-lost
    says:
      en: Emil’s eggs are lost without a partition.
      de: Emils Eier gehen ohne Partition verloren.
      tr: Emil’in yumurtası bölünme olmadan kaybolur.
    holds: (cuts = 0 and cart(every) = items(milk) and expected = items(milk, eggs)) at retried
wrong:
  - {rule: siblings, fails: eggs-lost}
