<?php

declare(strict_types=1);

namespace Pogod\Laravel\Payload;

/**
 * Turns what a Laravel payload says into the options of a push. They let the node act for a job whose PHP is gone.
 *
 * @internal
 */
final class Options
{
    public const YEAR = 365 * 24 * 3600;

    /**
     * Where the node is not told the tries, the worker counts them: the queue's limit must not come first. The notice
     * lets a worker call failed() for a job that the node fails.
     */
    private const DEFAULTS = ['max_attempts' => 0, 'failure_notice' => true];

    private const LONGEST_NAME = 256;
    private const MOST_WAITS = 100;

    public static function of(string $payload): array
    {
        return self::ofDecoded(RawPayload::outline($payload));
    }

    /**
     * @param array<mixed> $job
     * @return array<string, mixed>
     */
    public static function ofDecoded(array $job): array
    {
        if (!isset($job['job'])) {
            return [];
        }

        $name = is_scalar($job['displayName'] ?? null) ? (string) $job['displayName'] : '';
        $options = [
            'name' => $name === '' ? null : mb_strcut($name, 0, self::LONGEST_NAME, 'UTF-8'),
            'tags' => self::tags($job, $name),
        ];
        if (($group = Group::name($job[Group::KEY] ?? null)) !== null) {
            $options['group'] = $group;
        }
        $tries = empty($job['retryUntil']) ? min((int) ($job['maxTries'] ?? 0), 999_999) : 0;
        if ($tries > 0) {
            $options['max_attempts'] = $tries + 1; // Laravel fails a released job at the delivery after its last try
            $options['max_crashes'] = $tries;
        }
        if (isset($job['timeout'])) {
            $options['timeout'] = self::timeout($job['timeout']);
        }
        if (isset($job['backoff'])) {
            $options['backoff'] = self::backoff((string) $job['backoff'], $tries);
        }

        return $options + self::DEFAULTS;
    }

    /**
     * The options and tags that all have, for jobs that go into one commit.
     *
     * @param non-empty-list<array> $all
     */
    public static function shared(array $all): array
    {
        $shared = $all[0];
        foreach ($all as $options) {
            if ($options === $shared) {
                continue;
            }
            $tags = array_values(array_intersect($shared['tags'], $options['tags']));
            foreach ($shared as $name => $value) {
                if ($value !== ($options[$name] ?? null)) {
                    unset($shared[$name]);
                }
            }
            $shared['tags'] = $tags;
        }

        return $shared + self::DEFAULTS;
    }

    /**
     * What a job has besides the shared options, as an entry of the option `each`.
     *
     * @return array<string, mixed>
     */
    public static function own(array $options, array $shared): array
    {
        if ($options === $shared) {
            return [];
        }

        $options['tags'] = array_values(array_diff($options['tags'], $shared['tags'])) ?: null;
        $shared += ['delay' => 0];
        foreach ($options as $name => $value) {
            if ($value === null || $value === ($shared[$name] ?? null)) {
                unset($options[$name]);
            }
        }

        return $options;
    }

    /** The job's name, its batch and its own tags, cut to what pogod takes: no push is to fail for a tag. */
    private static function tags(array $job, string $name): array
    {
        $batch = is_string($job['data']['batchId'] ?? null) ? Tags::ofBatch($job['data']['batchId']) : '';

        $automatic = Tags::automatic([$name, $batch]);
        if ($name !== '' && $batch === '' && !isset($job['tags'])) { // as for most jobs
            return [Tags::cut($name)];
        }

        $tags = [];
        foreach ([...$automatic, ...array_values((array) ($job['tags'] ?? []))] as $tag) {
            if (is_scalar($tag) && (string) $tag !== '') {
                $tags[] = Tags::cut((string) $tag);
            }
        }

        return array_slice(array_unique($tags), 0, Tags::MOST);
    }

    /** After the last try there is no wait, for the job only comes back to be failed. */
    private static function backoff(string $backoff, int $tries): array
    {
        $waits = array_map(self::seconds(...), explode(',', $backoff));
        if ($tries > 0 && $tries <= self::MOST_WAITS) {
            $waits = [...array_slice(array_pad($waits, $tries, end($waits)), 0, $tries - 1), 0];
        }

        return array_slice($waits, 0, self::MOST_WAITS);
    }

    /** Laravel's 0 is no limit. To a node, a year is none. */
    public static function timeout(mixed $seconds): int
    {
        return self::seconds($seconds) ?: self::YEAR;
    }

    /** A time within what the node takes. */
    public static function seconds(mixed $value): int
    {
        return max(0, min((int) $value, self::YEAR));
    }
}
