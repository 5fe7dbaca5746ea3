format: 1
id: lose-an-update
title: {en: Lose an update, de: Verliere ein Update, tr: Bir güncellemeyi kaybet}
minutes: 3
kind: challenge
idea:
  en: Last writer wins keeps one of two concurrent writes and silently discards the other. No message has to be lost, and no clock has to be wrong.
  de: Last Writer Wins behält von zwei nebenläufigen Schreibzugriffen einen und verwirft den anderen stillschweigend. Dafür muss keine Nachricht verloren und keine Uhr falsch gehen.
  tr: Son yazan kazanır kuralı iki eşzamanlı yazmadan birini tutar, diğerini sessizce atar. Bunun için mesaj kaybı da yanlış saat de gerekmez.
misconception:
  en: Updates are lost only if a message is lost or a node crashes.
  de: Updates gehen nur verloren, wenn eine Nachricht verloren geht oder ein Knoten abstürzt.
  tr: Güncellemeler yalnızca mesaj kaybolursa ya da düğüm çökerse kaybolur.
teacher:
  en: A message that is dropped or still waiting does not count, because the node could send its cart again. A lost removal counts too. Ask why two moves cannot be enough.
  de: Eine verworfene oder wartende Nachricht zählt nicht, denn der Knoten könnte seinen Korb erneut senden. Ein verlorenes Entfernen zählt ebenfalls. Fragen, warum zwei Züge nicht genügen können.
  tr: Atılan ya da bekleyen mesaj sayılmaz, çünkü düğüm sepetini yeniden gönderebilir. Kaybolan bir çıkarma da sayılır. İki hamlenin neden yetmeyeceğini sorun.
needs: {rule: lww, nodes: 2, topology: mesh, hop: 1.2 s}
steps:
  - say:
      en: "You are the network: a message waits until you click it. These carts use last writer wins. Make a merge discard an update, in as few moves as you can."
      de: "Du bist das Netz: Eine Nachricht wartet, bis du sie anklickst. Diese Körbe nutzen Last Writer Wins. Sorge mit möglichst wenigen Zügen dafür, dass beim Zusammenführen ein Update verloren geht."
      tr: "Ağ sensin: bir mesaj, sen tıklayana dek bekler. Bu sepetlerde son yazan kazanır. Olabildiğince az hamleyle, birleştirmenin bir güncellemeyi atmasını sağla."
    unlock: [plus-minus, messages]
    do: [manual on]
    turn:
      goal: vanished or revived
      not-enough: n1+milk>m1 m1>n2 n2+eggs>m2 m2>n1
      hints:
        - en: A merge keeps the whole cart with the later timestamp.
          de: Beim Zusammenführen bleibt der ganze Korb mit dem späteren Zeitstempel.
          tr: Birleştirme, zaman damgası daha geç olan sepeti bütünüyle tutar.
        - en: Let both nodes write before either hears from the other.
          de: Lass beide Knoten schreiben, bevor einer vom anderen hört.
          tr: İki düğüm de birbirinden haber almadan yazsın.
        - en: Add milk at n1 and eggs at n2. Then deliver n2’s message to n1.
          de: Füge bei n1 Milch und bei n2 Eier hinzu. Stelle dann die Nachricht von n2 an n1 zu.
          tr: n1’de süt, n2’de yumurta ekle. Sonra n2’nin mesajını n1’e ilet.
      solution: [n1+milk>m1, n2+eggs>m2, m2>n1]
terms:
  - term: {en: Lost update, de: Verlorenes Update, tr: Kayıp güncelleme}
    definition:
      en: An acknowledged write that is overwritten by one that had not seen it.
      de: Ein bestätigter Schreibzugriff, den ein anderer überschreibt, ohne ihn zu kennen.
      tr: Kendisini görmemiş başka bir yazmanın üzerine yazdığı, onaylanmış yazma.
exam:
  question:
    en: Would perfectly synchronised clocks prevent lost updates under last writer wins?
    de: Würden perfekt synchronisierte Uhren bei Last Writer Wins verlorene Updates verhindern?
    tr: Kusursuz eşitlenmiş saatler, son yazan kazanır kuralında kayıp güncellemeleri önler miydi?
  answer:
    en: No. They only decide which of two concurrent writes wins. The winner had not seen the other write, so its cart lacks that change. Keeping both requires detecting concurrency, for example with version vectors.
    de: Nein. Sie entscheiden nur, welcher von zwei nebenläufigen Schreibzugriffen gewinnt. Der Gewinner kannte den anderen nicht, seinem Korb fehlt also dessen Änderung. Um beide zu behalten, muss man Nebenläufigkeit erkennen, etwa mit Versionsvektoren.
    tr: Hayır. Yalnızca iki eşzamanlı yazmadan hangisinin kazanacağını belirlerler. Kazanan diğer yazmayı görmediği için sepetinde o değişiklik yoktur. İkisini de korumak için eşzamanlılığı, örneğin sürüm vektörleriyle, algılamak gerekir.
reference: Kleppmann, “Designing Data-Intensive Applications”, 2017, chapter 5
claims:
  - id: update-lost
    says:
      en: A merge has discarded an update.
      de: Beim Zusammenführen ging ein Update verloren.
      tr: Birleştirme bir güncellemeyi attı.
    holds: vanished or revived
wrong:
  - {rule: or-set, fails: update-lost}
