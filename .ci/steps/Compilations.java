import java.util.spi.ToolProvider;

/** Runs javac once for each file of arguments. In one JVM, Error Prone is loaded and warmed up only once. */
public final class Compilations {
    private Compilations() {}

    public static void main(String[] argumentFiles) {
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
        int status = 0;
        for (String file : argumentFiles) {
            status |= javac.run(System.out, System.err, "@" + file);
        }
        System.exit(status == 0 ? 0 : 1);
    }
}
