<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Pogod\Answers\Answer;
use Pogod\Answers\Clock;
use Pogod\Answers\Code;

/**
 * Keeps what a remote attempt reports, as a node does for its own. It sends that once a second, and with the outcome.
 *
 * PHP has no timer, so what is held back waits for the job's next report. A few urgent ones therefore go at once.
 *
 * @internal
 */
final class Reporter
{
    private const MOST_OUTPUT_BYTES = 8 << 10;
    private const URGENT_A_SECOND = ['progress' => 3, 'output' => 2];

    /** After a call that has failed, the job works for so many times as long before the next. */
    private const REST_FACTOR = 50;

    /** The last call of this process. Many short jobs that only log must not each make one. */
    private static float $sentAt = -INF;

    /** @var array<string, mixed> as the HTTP API names them */
    private array $members = [];

    /** When the next call is due. */
    private float $dueAt;

    /** @var array<string, int> */
    private array $urgentLeft = self::URGENT_A_SECOND;

    private bool $hasSent = false;

    public function __construct(private readonly Cluster $cluster, private readonly string $path, float $begunAt)
    {
        $this->dueAt = $begunAt + 1;
    }

    /** @param array<string, mixed> $members see Lease */
    public function add(array $members, bool $isUrgent): Answer
    {
        if (isset($members['output'])) {
            $output = substr(($this->members['output'] ?? '') . $members['output'], -self::MOST_OUTPUT_BYTES);
            $members['output'] = ltrim($output, "\x80..\xBF"); // the rest of a character that was cut
        }
        $this->members = $members + $this->members;

        if (isset($members['output']) || isset($members['progress'])) {
            $mayHurry = $this->hasSent || isset($members['progress']) || Clock::now() - self::$sentAt >= 1;
            // @mago-expect analysis:possibly-null-argument isset() has found a member
            $this->sendIfDue(key($members), $isUrgent && $mayHurry);
        }

        return new Answer(Code::ACCEPTED);
    }

    /** @return array<string, mixed> what an outcome takes along */
    public function membersFor(string $verb): array
    {
        return match ($verb) {
            'ack' => $this->only('progress', 'output', 'result'),
            'release', 'fail' => $this->only('progress', 'output', 'failed_step'),
            default => $this->only('progress', 'output'),
        };
    }

    private function sendIfDue(string $kind, bool $isUrgent): void
    {
        $start = Clock::now();
        if ($start >= $this->dueAt) {
            $this->dueAt = $start + 1;
            $this->urgentLeft = self::URGENT_A_SECOND;
        } elseif ($isUrgent && !empty($this->urgentLeft[$kind])) {
            $this->urgentLeft[$kind]--;
        } else {
            return;
        }

        $this->hasSent = true;
        self::$sentAt = $start;
        if (!$this->cluster->tell($this->path, $this->only('progress', 'output'))) {
            $this->dueAt = $start + 1 + self::REST_FACTOR * (Clock::now() - $start);
            $this->urgentLeft = [];
        }
    }

    /** @return array<string, mixed> */
    private function only(string ...$names): array
    {
        return array_intersect_key($this->members, array_flip($names));
    }
}
