package hearsay.ui.shell;

import hearsay.ui.model.*;
import hearsay.ui.model.settings.*;
import hearsay.ui.model.setup.TwinVariant;
import java.nio.file.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.api.extension.*;

class ScratchLayoutTest {
  @RegisterExtension final LabOnScreen lab = new LabOnScreen();

  @Test
  void shots() throws Exception {
    for (var line : Files.readAllLines(Path.of("/tmp/shots/layout/in.txt"))) {
      var p = line.split("#");
      lab.run(
          () -> {
            lab.stage().setWidth(Double.parseDouble(p[1]));
            lab.stage().setHeight(Double.parseDouble(p[2]));
            var a = lab.viewModel().appearance();
            a.stageProperty().set(StageView.INSIDE);
            a.darkProperty().set(p[0].contains("dark"));
            a.projectorProperty().set(p[0].contains("proj"));
            a.viewportProperty()
                .set(
                    p[0].contains("zoom")
                        ? GraphViewport.ALL.zoomed(1.6, 0.3, 0.5)
                        : GraphViewport.ALL);
            if (p.length > 3) System.out.println(p[0] + TypedStory.open(lab.viewModel(), p[3]));
          });
      Thread.sleep(p[0].contains("big") ? 15000 : 2500);
      for (int i = 0; p.length > 3 && i < p[3].split(";").length - 1; i++) {
        lab.robot().type(javafx.scene.input.KeyCode.PAGE_DOWN);
        Thread.sleep(300);
        lab.until(() -> !lab.viewModel().isBusy());
      }
      lab.run(() -> lab.viewModel().appearance().stageProperty().set(StageView.INSIDE));
      if (p[0].contains("heal")) {
        lab.viewModel().cluster().time().setHopNanos(1_500_000_000L);
        lab.click("#healAll");
        Thread.sleep(Long.parseLong(p[0].replaceAll("\\D", "")));
      }
      if (p[0].contains("twin")) {
        lab.run(
            () ->
                lab.viewModel()
                    .choice()
                    .askFor(TwinVariant.of(hearsay.engine.crdt.Rule.VERSIONED)));
        Thread.sleep(4000);
      }
      Thread.sleep(1000);
      var img = lab.onFx(() -> lab.stage().getScene().snapshot(null));
      int w = (int) img.getWidth(), h = (int) img.getHeight();
      var out = new java.io.ByteArrayOutputStream();
      out.write(("P6 " + w + " " + h + " 255\n").getBytes());
      for (int y = 0; y < h; y++)
        for (int x = 0; x < w; x++) {
          int c = img.getPixelReader().getArgb(x, y);
          out.write(c >> 16);
          out.write(c >> 8);
          out.write(c);
        }
      Files.write(Path.of("/tmp/shots/layout/" + p[0] + ".ppm"), out.toByteArray());
    }
  }
}
