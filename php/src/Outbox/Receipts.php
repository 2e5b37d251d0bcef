<?php

declare(strict_types=1);

namespace Pogod\Outbox;

/**
 * Lets the node forget the receipts whose rows are surely gone.
 *
 * @internal
 */
final class Receipts
{
    /** A push outside a transaction has so many seconds to become a row, after its answer was lost. */
    public const KEPT = 300;

    /** Each forgetting costs a commit, and begins a round. So less than a full page waits for so many seconds. */
    private const SECONDS_BETWEEN = 30;

    private readonly Pause $pause;

    /** @param float $kept the seconds for which a receipt is kept at least */
    public function __construct(
        private readonly Table $table,
        private readonly OutboxCalls $node,
        private readonly float $kept = self::KEPT,
    ) {
        $this->pause = new Pause();
    }

    /**
     * Forgets the oldest. False: no more are due.
     *
     * @throws NodeAway
     */
    public function step(): bool
    {
        $old = $this->node->receipts($this->kept);
        $mayWait = !$old['more'] && !$this->pause->isOver();
        if ($old['keys'] === [] || $mayWait) {
            return false;
        }

        // A row with a receipt has been pushed. The read spares SQLite a lock if there is none.
        $pushed = $this->table->existing($old['keys']);
        $this->tellOfDuplicates($pushed);
        $this->table->delete($pushed);
        $this->node->forget($old['up_to']);
        $this->pause->begin(min($this->kept, self::SECONDS_BETWEEN));

        return $old['more'];
    }

    /**
     * Their pusher has died, perhaps before it told of a duplicate. A second push gets the same answers.
     *
     * @param list<string> $keys of rows that have receipts
     */
    private function tellOfDuplicates(array $keys): void
    {
        foreach (array_chunk($keys, Table::KEYS_IN_STATEMENT) as $some) {
            (new RowPass($this->table, $this->node, RowSet::of($some)))->run();
        }
    }
}
