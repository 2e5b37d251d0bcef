<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox;

use Closure;
use Doctrine\DBAL\Driver;
use Pogod\Client;
use Pogod\Node\Answer;
use Pogod\Outbox\Complaints;
use Pogod\Outbox\Node;
use Pogod\Outbox\Pause;
use Pogod\Pushes\Block;
use Pogod\Pushes\NodeSender;
use Pogod\Pushes\Push;
use Throwable;

/**
 * Stands in for an outbox whose table does not exist yet. The pushes of a transaction wait for its commit in memory.
 *
 * @internal
 */
final class Fallback
{
    public const WARNING = 'its table does not exist, so the message waits for the commit only in memory. '
        . 'Create the table with a migration, or run "bin/console pogod:outbox --setup".';

    private const SECONDS_BETWEEN_LOOKS = 5;

    private readonly Node $node;
    private readonly Pause $untilLook;

    /** Null while that is not known. */
    private ?bool $hasTable = null;

    /** @var array<int, array{Push, float}> each with the time of its dispatch */
    private array $held = [];

    /**
     * @param RowLocks                 $rollbacks follows the savepoints
     * @param Closure(Throwable): void $log
     */
    public function __construct(
        private readonly DbalDatabase $database,
        private readonly RowLocks $rollbacks,
        private readonly Client $client,
        private readonly Closure $log,
    ) {
        $this->node = new Node($client->outbox(...), $database);
        $this->untilLook = new Pause();
    }

    /** While it holds a push, no row may overtake that. */
    public function isNeeded(): bool
    {
        $mayHaveChanged = $this->hasTable === false && $this->held === [] && $this->untilLook->isOver();
        if ($this->hasTable === null || $mayHaveChanged) {
            $this->untilLook->begin(self::SECONDS_BETWEEN_LOOKS);
            $this->hasTable = $this->database->hasTable();
        }

        return $this->hasTable === false;
    }

    /** Holds a push of the open transaction. It is refused if the node is away, for no table would keep it. */
    public function hold(Push $push): Answer
    {
        $answer = $this->node->check([$push])[0];
        if (!$answer->isAccepted()) {
            return $answer;
        }

        $this->held[] = [$push, Pause::clock()];
        $place = array_key_last($this->held);
        $this->rollbacks->add(function () use ($place): void {
            unset($this->held[$place]);
        });

        return Answer::later();
    }

    /**
     * Whether the database has given up the transaction of a held push. PostgreSQL answers the commit of a failed
     * transaction with success, and so may MySQL after a deadlock.
     */
    public function isDoomed(Driver\Connection $connection): bool
    {
        if ($this->held === []) {
            return false;
        }

        try {
            $connection->query('SELECT 1')->free();
        } catch (Driver\Exception) {
            return true;
        }

        return $this->database->pdo()?->inTransaction() === false;
    }

    /** Makes the pushes that no rollback has taken away, and does not throw. */
    public function committed(): void
    {
        $held = $this->held;
        $this->held = [];
        if ($held === []) {
            return;
        }

        try {
            Block::run(function () use ($held): void {
                foreach ($held as [$push, $since]) {
                    Block::hold(NodeSender::of($this->client->node()), $push->after(Pause::clock() - $since));
                }
            });
        } catch (Throwable $e) {
            (new Complaints($this->log))->add($e); // a new one, because each loss must be logged
        }
    }
}
