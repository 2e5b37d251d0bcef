<?php

declare(strict_types=1);

namespace Pogod\Tests;

/** What clients send to a node through a relay. */
final class RequestLog
{
    /** After the first, a worker polls a more urgent queue. After the second, it gives its next job back. */
    private const FRESH_MS = 50;
    private const OLD_MS = 1000;

    /** To give it back, and a poll and an accept for this job and for the next. */
    private const COST_OF_OLD_OFFER = 5;

    public readonly string $address;

    public function __construct(private readonly Directory $project, string $node)
    {
        $project->start('pogod php ' . escapeshellarg(__DIR__ . '/relay.php') . " $node");
        $this->address = $project->await('the relay listens', fn (): string => $project->read('relay.address'));
    }

    public function text(): string
    {
        return $this->project->read('relay.requests');
    }

    public function count(string $pattern): int
    {
        return preg_match_all("~$pattern~s", $this->text());
    }

    /** How many requests a worker of two queues may have added because the machine stood still. */
    public function addedByStalls(): int
    {
        preg_match_all('~^after (\d+) ms: POST (\S+)~m', $this->text(), $requests, PREG_SET_ORDER);

        $added = 0;
        foreach ($requests as [, $pause, $path]) {
            $added += match (true) {
                $pause >= self::OLD_MS => self::COST_OF_OLD_OFFER,
                $pause >= self::FRESH_MS && $path === '/api/v1/offers' => 1,
                default => 0,
            };
        }

        return $added;
    }
}
