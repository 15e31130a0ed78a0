package io.ottla.broker.cli;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.listing.QuotaListing;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Usage;
import java.io.IOException;
import java.io.PrintStream;

/** The command {@code ottla quotas list}. */
final class QuotasProgram extends ShortForm {
    QuotasProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    Usage usage(String name) {
        return steps("Lists quotas. To change them, use 'ottla apply' or 'ottla configs'.")
                .step(
                        "list",
                        step("Lists the quotas of users, client ids and addresses. Each limit holds for one broker."));
    }

    @Override
    int execute(Arguments parsed) throws IOException {
        try (CommandClient client = connect(parsed)) {
            QuotaListing quotas = QuotaListing.read(client);
            output.table(quotas.table());
            output.json(quotas::json);
        }
        return ExitCode.OK;
    }
}
