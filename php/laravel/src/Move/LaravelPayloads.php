<?php

declare(strict_types=1);

namespace Pogod\Laravel\Move;

use Pogod\Laravel\Dispatch\Bulk;
use Pogod\Laravel\Dispatch\BulkState;
use Pogod\Laravel\Payload\Options;
use Pogod\Laravel\Payload\Stepped;
use Pogod\Laravel\Unique\Standby;
use Pogod\Move\Payloads;
use Pogod\Move\Unfit;

/**
 * The payloads of Laravel's jobs. Their member `attempts` counts what a job has used before its present place.
 *
 * @internal
 */
final class LaravelPayloads implements Payloads
{
    /** The key of the last bulk that was whole. */
    private ?string $wholeBulk = null;

    public function optionsOf(string $payload): array
    {
        $options = array_filter(Options::of($payload), static fn (mixed $value): bool => $value !== null);

        return $options ?: throw new Unfit('it is no Laravel job');
    }

    public function export(array $listed): string
    {
        $job = json_decode($listed['payload'], true);
        $isRetried = $listed['original_id'] !== $listed['id'];
        $this->checkFit($job, $isRetried);

        $attempts = $listed['attempts'] + ($isRetried ? 0 : (int) ($job['attempts'] ?? 0));

        return Members::with($listed['payload'], ['attempts' => $attempts, Bulk::KEY => null]);
    }

    public function twinsOf(array $listed): array
    {
        return [];
    }

    private function checkFit(mixed $job, bool $isRetried): void
    {
        $reason = match (true) {
            !is_string($job['job'] ?? null) => "it is no Laravel job, or is for pogod's workers",
            Stepped::isIn($job) => 'it has steps, which only pogod can run',
            isset($job[Standby::MEMBER]) => 'it is the standby of a unique job, and a worker of pogod decides on it',
            $isRetried && !empty($job['retryUntil']) => 'it was retried, and only pogod knows its new retryUntil()',
            !$this->isWhole(Bulk::of($job)) => 'its batch or bulk is not queued whole',
            default => null,
        };
        if ($reason !== null) {
            throw new Unfit($reason);
        }
    }

    private function isWhole(?Bulk $bulk): bool
    {
        if ($bulk !== null && $bulk->key !== $this->wholeBulk && $bulk->check() === BulkState::Whole) {
            $this->wholeBulk = $bulk->key;
        }

        return $bulk === null || $bulk->key === $this->wholeBulk;
    }
}
