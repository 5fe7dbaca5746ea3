format: 1
id: or-set
title: {en: The OR-Set, de: Das OR-Set, tr: OR-Set}
minutes: 5
kind: lesson
idea:
  en: An OR-Set gives each add a unique dot, and a remove cancels only the dots that it has seen. Removed items stay removed, and a concurrent add wins.
  de: Ein OR-Set gibt jedem Hinzufügen einen eindeutigen Dot. Das Entfernen hebt nur die Dots auf, die es kennt. Entfernte Artikel bleiben entfernt, nebenläufiges Hinzufügen gewinnt.
  tr: OR-Set her eklemeye benzersiz bir nokta verir; çıkarma yalnızca gördüğü noktaları siler. Çıkarılan ürün geri gelmez, eşzamanlı ekleme ise kazanır.
misconception:
  en: A remove deletes the item everywhere, whoever added it and whenever.
  de: Entfernen löscht den Artikel überall, egal wer ihn wann hinzugefügt hat.
  tr: Çıkarma, kim ne zaman eklemiş olursa olsun ürünü her yerde siler.
teacher:
  en: Go through the merge one dot at a time, and ask whether the other side has seen it. “Add wins” is a design choice that suits a cart. Ask where a remove should win instead, for example in a list of access rights.
  de: Den Merge Dot für Dot durchgehen und jeweils fragen, ob die andere Seite ihn kennt. Dass Hinzufügen gewinnt, ist eine Entwurfsentscheidung, die zum Warenkorb passt. Fragen, wo das Entfernen gewinnen sollte, etwa bei Zugriffsrechten.
  tr: Birleştirmeyi nokta nokta inceleyin ve diğer tarafın o noktayı görüp görmediğini sorun. Eklemenin kazanması, sepete uygun bir tasarım kararıdır. Çıkarmanın nerede kazanması gerektiğini sorun; örneğin erişim hakları listesinde.
needs: {rule: or-set, nodes: 3, topology: mesh, hop: 1.2 s}
steps:
  - say:
      en: Each add gets a unique tag, called a dot. Anna’s milk is n1·1, the first update at n1. Each node also has a version vector of the updates that it has seen.
      de: Jedes Hinzufügen erhält eine eindeutige Marke, einen Dot. Annas Milch ist n1·1, das erste Update bei n1. Jeder Knoten hat außerdem einen Versionsvektor der Updates, die er kennt.
      tr: Her ekleme, nokta denen benzersiz bir etiket alır. Anna’nın sütü n1·1, yani n1’deki ilk güncellemedir. Her düğümde ayrıca gördüğü güncellemelerin sürüm vektörü bulunur.
    do: [add milk at n1]
    until: has(every, milk)
  - say:
      en: n1 is cut off. Emil adds eggs at n2, with the dot n2·1. Anna removes the milk at n1. That drops its dot, but n1’s vector still covers it.
      de: n1 ist abgeschnitten. Emil fügt bei n2 Eier hinzu, mit dem Dot n2·1. Anna entfernt bei n1 die Milch. Ihr Dot verschwindet, aber der Vektor von n1 deckt ihn weiter ab.
      tr: n1’in bağlantısı kesik. Emil n2’de n2·1 noktasıyla yumurta ekliyor. Anna n1’de sütü çıkarıyor. Sütün noktası silinir, ama n1’in vektörü onu hâlâ kapsar.
    hide-status: yes
    do: [isolate n1, add eggs at n2, wait, remove milk at n1]
    until: has(n3, eggs) and not has(n1, milk)
  - say:
      en: A merge keeps a dot if both sides have it, or if the side without it has not seen it. What will the cart contain after the partition heals?
      de: Ein Merge behält einen Dot, wenn beide Seiten ihn haben oder die Seite ohne ihn ihn noch nicht kennt. Was liegt nach der Partition im Warenkorb?
      tr: Birleştirme, bir noktayı iki tarafta da varsa ya da eksik olan taraf onu henüz görmediyse tutar. Bölünme onarılınca sepette ne olacak?
    ask:
      form: cart
      answer: cart(n1)
      reveal:
        do: [heal everything, wait, remember merged]
        say:
          en: n1 has seen n1·1 but lacks it, so the milk must have been removed. It has not seen n2·1, so the eggs are new. This is called an observed-remove set, or OR-Set.
          de: n1 kennt n1·1, hat ihn aber nicht mehr. Die Milch wurde also entfernt. n2·1 kennt er nicht, die Eier sind also neu. Das nennt man Observed-Remove-Set, kurz OR-Set.
          tr: n1, n1·1’i görmüş ama tutmuyor; demek ki süt çıkarılmış. n2·1’i görmemiş; demek ki yumurta yeni. Buna gözlenen-çıkarma kümesi (observed-remove set), kısaca OR-Set denir.
  - say:
      en: n1 is cut off again. Emil will add eggs once more at n2. After that, Anna will remove the eggs at n1, and the partition will heal. Are there eggs in the end?
      de: n1 ist wieder abgeschnitten. Gleich fügt Emil bei n2 noch einmal Eier hinzu. Danach entfernt Anna bei n1 die Eier, und die Partition endet. Liegen am Ende Eier im Korb?
      tr: n1’in bağlantısı yine kesik. Emil n2’de bir kez daha yumurta ekleyecek. Ardından Anna n1’de yumurtayı çıkaracak ve bölünme onarılacak. Sonunda sepette yumurta olur mu?
    do: [isolate n1]
    until: groups = 2
    ask:
      form: choice
      vote: yes
      options:
        - text: {en: The eggs are gone, de: Die Eier sind weg, tr: Yumurta gider}
          right: cart(every) = empty
          because:
            en: Anna acts later, but her remove has not seen Emil’s new dot. It would have without the partition.
            de: Anna handelt später, aber ihr Entfernen kennt Emils neuen Dot nicht. Ohne Partition hätte es ihn gekannt.
            tr: Anna daha sonra davranıyor, ama çıkarması Emil’in yeni noktasını görmedi. Bölünme olmasaydı görürdü.
          world: {do: [heal everything]}
        - text: {en: The eggs stay, de: Die Eier bleiben, tr: Yumurta kalır}
          right: has(every, eggs)
          because:
            en: Emil’s second add has a new dot, which n1 has not seen.
            de: Emils zweites Hinzufügen hat einen neuen Dot, den n1 nicht kennt.
            tr: Emil’in ikinci eklemesi, n1’in görmediği yeni bir nokta alır.
      reveal:
        do: [add eggs at n2, wait, remove eggs at n1, heal everything]
        until: clicks(n1) > 2 and groups = 1 and settled
        say:
          en: Anna removed only the dot that she had observed, n2·1. Emil’s new dot n2·2 survives. When an add and a remove are concurrent, the add wins.
          de: "Anna hat nur den Dot entfernt, den sie kannte: n2·1. Emils neuer Dot n2·2 bleibt. Sind Hinzufügen und Entfernen nebenläufig, gewinnt das Hinzufügen."
          tr: Anna yalnızca gördüğü n2·1 noktasını çıkardı. Emil’in yeni noktası n2·2 kalır. Ekleme ile çıkarma eşzamanlıysa ekleme kazanır.
  - say:
      en: Another design keeps a marker, called a tombstone, for every removed dot. That works too, but tombstones pile up. Here, one version vector does the job of them all.
      de: Ein anderer Entwurf behält für jeden entfernten Dot eine Markierung, einen Tombstone. Das funktioniert auch, aber Tombstones häufen sich an. Hier ersetzt ein einziger Versionsvektor sie alle.
      tr: Başka bir tasarım, çıkarılan her nokta için mezar taşı (tombstone) denen bir işaret tutar. Bu da çalışır, ama mezar taşları birikir. Burada tek bir sürüm vektörü hepsinin işini görür.
terms:
  - term: {en: Dot, de: Dot, tr: "Nokta (dot)"}
    definition:
      en: "The unique tag of one add: a replica ID and that replica’s update number."
      de: "Die eindeutige Marke eines Hinzufügens: eine Replikat-ID und die Nummer des Updates bei diesem Replikat."
      tr: "Bir eklemenin benzersiz etiketi: replika kimliği ve o replikadaki güncelleme numarası."
  - term: {en: OR-Set, de: OR-Set, tr: OR-Set}
    definition:
      en: A set CRDT that contains an item if some add of it was seen by no remove.
      de: Ein Mengen-CRDT, das einen Artikel enthält, wenn mindestens ein Hinzufügen keinem Entfernen bekannt war.
      tr: Bir ürünü, hiçbir çıkarmanın görmediği bir eklemesi varsa içeren küme CRDT’si.
exam:
  question:
    en: In an OR-Set, A holds x with the dot A·1 and has the vector (1, 0). B holds only y, with the dot B·1, and has the vector (1, 2). Merge them. Why are no tombstones needed?
    de: In einem OR-Set hat A das Element x mit dem Dot A·1 und den Vektor (1, 0). B hat nur y mit dem Dot B·1 und den Vektor (1, 2). Führe beide zusammen. Warum sind keine Tombstones nötig?
    tr: Bir OR-Set’te A, A·1 noktalı x’i tutuyor ve vektörü (1, 0). B yalnızca B·1 noktalı y’yi tutuyor ve vektörü (1, 2). Bunları birleştir. Mezar taşına neden gerek yok?
  answer:
    en: B has seen A·1 but does not hold it, so x was removed. A has not seen B·1, so y is kept. The result is y, with the vector (1, 2). A dot that the vector covers but the set lacks is known to be removed, which is all that a tombstone would say.
    de: B kennt A·1, hat ihn aber nicht, also wurde x entfernt. A kennt B·1 nicht, also bleibt y. Das Ergebnis ist y mit dem Vektor (1, 2). Ein Dot, den der Vektor abdeckt und der in der Menge fehlt, wurde entfernt. Mehr würde auch ein Tombstone nicht aussagen.
    tr: B, A·1’i görmüş ama tutmuyor; yani x çıkarılmış. A, B·1’i görmemiş; yani y kalır. Sonuç, (1, 2) vektörüyle y’dir. Vektörün kapsadığı ama kümede bulunmayan noktanın çıkarıldığı bellidir; mezar taşı da bundan fazlasını söylemezdi.
reference: Shapiro, Preguiça, Baquero and Zawirski, “A comprehensive study of Convergent and Commutative Replicated Data Types”, INRIA RR-7506, 2011, section 3.3.5
claims:
  - id: as-expected
    says:
      en: The milk stays removed, and the eggs stay.
      de: Die Milch bleibt entfernt, und die Eier bleiben.
      tr: Süt geri gelmez, yumurta kalır.
    holds: (cart(every) = items(eggs)) at merged and cart(every) = items(eggs) and expected = items(eggs)
wrong:
  - {rule: siblings, fails: as-expected}
