<?php

declare(strict_types=1);

namespace Pogod\Calls;

/**
 * A node's locks and values. Each method returns the JSON of its native function, and throws as that does.
 * Pogod\Client describes them.
 *
 * @internal
 */
interface Store
{
    /** @param array<string, mixed> $options */
    public function lockAcquire(string $name, string $owner, float $seconds, array $options): string;

    public function lockRelease(string $name, string $owner): string;

    public function lockForceRelease(string $name): string;

    public function lockRefresh(string $name, string $owner, float $seconds): string;

    public function lockGet(string $name): string;

    public function lockLook(string $name, string $marks): string;

    public function kvGet(string $key): string;

    public function kvSet(string $key, string $value, float $ttl): string;

    public function kvAdd(string $key, string $value, float $ttl): string;

    public function kvIncrement(string $key, int $by, float $ttl, ?int $limit): string;

    public function kvDelete(string $key, ?string $expected): string;

    public function kvExtend(string $key, float $ttl, ?string $expected): string;

    public function kvClear(string $prefix): string;

    /** @param array<string> $keys */
    public function kvGetMany(array $keys): string;

    /**
     * @param array<string> $keys
     * @param array<string> $values
     */
    public function kvSetMany(array $keys, array $values, float $ttl): string;
}
