<?php

declare(strict_types=1);

namespace Pogod\Outbox;

use Pogod\Client;

/**
 * Tells of dispatches that are written within a transaction, but cannot be its rows. To refuse them would lose their
 * jobs for certain. Such code may run on every page, so each reason is told once an hour by all processes together.
 *
 * @internal
 */
final class Warnings
{
    private const SECONDS_BETWEEN = 3600;

    /** @var array<string, Pause> by the reason */
    private array $quiet = [];

    public function __construct(
        private readonly Database $database,
        private readonly Node $node,
        private readonly Client $client,
    ) {
    }

    /**
     * A line for the log, or null if it is not time for one.
     *
     * @param string $why completes "because ...", and gives the remedy
     */
    public function lineFor(string $job, string $why): ?string
    {
        $this->quiet[$why] ??= new Pause();
        if (!$this->quiet[$why]->isOver()) {
            return null;
        }
        $this->quiet[$why]->begin(self::SECONDS_BETWEEN);

        return $this->isFirst($why)
            ? Report::plain($job) . " is pushed without the protection of pogod's outbox, because $why"
            : null;
    }

    private function isFirst(string $why): bool
    {
        try {
            $this->node->look(); // it does not wait for a node that has just been silent
        } catch (NodeAway) {
            return true;
        }

        $key = 'pogod:outbox-warning:' . hash('xxh64', $this->database->name() . $why);
        if ($this->client->node()->ask('kv_get', $key)->says('value')) {
            return false;
        }
        $this->client->node()->ask('kv_set', $key, '', self::SECONDS_BETWEEN);

        return true;
    }
}
