package io.ottla.broker.observe.console.share;

import io.ottla.broker.observe.console.share.Shares.Claim;
import io.ottla.storage.budget.Sender;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The units that each sender holds, and the claims that wait. Immutable.
 *
 * <ul>
 *   <li>A sender who is alone may hold the total.
 *   <li>Free units go to the sender who holds least. Senders who hold the same take turns.
 *   <li>While a sender waits, those who hold more get nothing. So small claims cannot starve another sender's large one.
 *   <li>Units cannot be taken back. So a sender within an equal part of the total may exceed the total, by a quarter
 *       for all senders together, and need not wait for the slow requests of another.
 * </ul>
 *
 * @param accounts of the senders who hold or wait. The one that was last served or gave units back is last
 */
record Ledger(int total, List<Account> accounts) {
    private static final int RESERVE_DIVISOR = 4;

    record Account(Sender sender, int held, List<Claim> waiting) {
        private Account without(Claim claim, int newHeld) {
            return new Account(
                    sender,
                    newHeld,
                    waiting.stream().filter(other -> other != claim).toList());
        }
    }

    /** Lets a claim wait. */
    Ledger with(Claim claim) {
        Account before = accountOf(claim.sender());
        Account after = new Account(
                claim.sender(),
                before.held(),
                Stream.concat(before.waiting().stream(), Stream.of(claim)).toList());
        List<Account> all = new ArrayList<>(accounts);
        all.replaceAll(account -> account.sender().equals(claim.sender()) ? after : account);
        if (before.held() == 0 && before.waiting().isEmpty()) {
            all.add(after);
        }
        return new Ledger(total, all);
    }

    /** Removes a claim that waits or was granted. */
    Ledger without(Claim claim) {
        Account account = accountOf(claim.sender());
        return last(account.without(claim, account.held() - (account.waiting().contains(claim) ? 0 : claim.units())));
    }

    Ledger granting(Claim claim) {
        Account account = accountOf(claim.sender());
        return last(account.without(claim, account.held() + claim.units()));
    }

    /** The claim that can be granted now. */
    Optional<Claim> next() {
        int used = accounts.stream().mapToInt(Account::held).sum();
        List<Account> byNeed = accounts.stream()
                .filter(account -> !account.waiting().isEmpty())
                .sorted(Comparator.comparingInt(Account::held))
                .toList();
        for (Account account : byNeed) {
            if (account.held() > byNeed.getFirst().held()) {
                break;
            }
            for (Claim claim : account.waiting()) {
                boolean isModest = account.held() + claim.units() <= total / accounts.size();
                if (used + claim.units() <= total + (isModest ? total / RESERVE_DIVISOR : 0)) {
                    return Optional.of(claim);
                }
            }
        }
        return Optional.empty();
    }

    Account accountOf(Sender sender) {
        return accounts.stream()
                .filter(account -> account.sender().equals(sender))
                .findFirst()
                .orElse(new Account(sender, 0, List.of()));
    }

    private Ledger last(Account changed) {
        List<Account> all = new ArrayList<>(accounts);
        all.removeIf(account -> account.sender().equals(changed.sender()));
        if (changed.held() > 0 || !changed.waiting().isEmpty()) {
            all.add(changed);
        }
        return new Ledger(total, all);
    }
}
