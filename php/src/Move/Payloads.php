<?php

declare(strict_types=1);

namespace Pogod\Move;

/**
 * What a framework's payloads mean. It never unserializes a job.
 *
 * @internal
 */
interface Payloads
{
    /**
     * @return array<string, mixed> the options of a job that comes in, as an entry of `each` in a push of many
     *
     * @throws Unfit
     */
    public function optionsOf(string $payload): array;

    /**
     * @param array<string, mixed> $listed a job that goes out, as pogod lists it
     *
     * @return string its payload, with the attempts that it has used
     *
     * @throws Unfit
     */
    public function export(array $listed): string;

    /**
     * @param array<string, mixed> $listed
     *
     * @return list<array{string, string}> the queue and id of other jobs that stand for the same work, and go with it
     */
    public function twinsOf(array $listed): array;
}
