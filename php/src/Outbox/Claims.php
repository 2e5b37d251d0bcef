<?php

declare(strict_types=1);

namespace Pogod\Outbox;

use Exception;
use Pogod\Pushes\Claim;
use Pogod\Pushes\Dropped;
use Pogod\Pushes\Push;

/**
 * The locks of the rows of one transaction. They are free while it is open, and are taken just before its commit.
 *
 * @internal
 */
final class Claims
{
    /** PostgreSQL's code for a transaction that has failed. Its commit will only roll it back. */
    private const ABORTED = '25P02';

    /** @var array<string, Push> whose locks are yet to be taken, by the keys of their rows; they have no payloads */
    private array $waiting = [];

    /** @var array<string, string> the key of the last row for each lock */
    private array $lastRows = [];

    /** @var list<Claim> */
    private array $taken = [];

    /** @var list<Push> */
    private array $duplicates = [];

    public function __construct(private readonly Table $table, private readonly Complaints $complaints)
    {
    }

    /** False: an earlier row has the same lock, so this one is not to be written. */
    public function admit(string $key, Push $push): bool
    {
        if ($push->claim === null) {
            return true;
        }

        $name = (string) $push->claim->name;
        $earlier = $this->lastRows[$name] ?? '';
        $isTwin = isset($this->waiting[$earlier]) && $this->waiting[$earlier]->claim->excludes($push->claim);
        if ($isTwin && $this->table->existing([$earlier]) !== []) {
            return false;
        }

        $this->lastRows[$name] = $key;
        $this->waiting[$key] = new Push($push->queue, '', $push->options, claim: $push->claim);

        return true;
    }

    /**
     * Takes the locks of the rows that no savepoint has undone. It deletes a row whose lock is another job's by now.
     *
     * @throws Exception what the database throws
     */
    public function take(): void
    {
        $waiting = $this->waiting;
        $this->waiting = [];
        $rows = array_intersect_key($waiting, array_flip($this->existing(array_keys($waiting))));

        $duplicates = [];
        try {
            foreach ($rows as $key => $push) {
                if ($push->claim->takeAgain()) {
                    $this->taken[] = $push->claim;
                } else {
                    $duplicates[$key] = $push;
                }
            }
        } catch (Exception $e) { // the other jobs go without their locks
            $this->complaints->add($e);
        }

        $this->table->delete(array_keys($duplicates));
        array_push($this->duplicates, ...array_values($duplicates));
    }

    public function committed(): void
    {
        $this->take(); // in a test, nothing may have told of the commit beforehand
        array_map(Dropped::forLock(...), $this->duplicates);
    }

    /** For a commit that has failed. It does not throw. */
    public function release(): void
    {
        try {
            while ($claim = array_pop($this->taken)) {
                $claim->release();
            }
        } catch (Exception $e) {
            $this->complaints->add($e);
        }
    }

    /**
     * @param list<string> $keys
     *
     * @return list<string>
     */
    private function existing(array $keys): array
    {
        try {
            return $this->table->existing($keys);
        } catch (Exception $e) {
            return ($e->getPrevious() ?? $e)->getCode() === self::ABORTED ? [] : throw $e;
        }
    }
}
