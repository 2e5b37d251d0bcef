<?php

// What the scripts that check the functions of queues have in common.

declare(strict_types=1);

function same(mixed $want, mixed $got): void
{
    $want === $got || throw new RuntimeException(json_encode($got) . ', want ' . json_encode($want));
}

/** Compares those keys of an answer that $want has. */
function answers(array $want, string $json): array
{
    $got = json_decode($json, true);
    foreach ($want as $key => $value) {
        same([$key => $value], [$key => $got[$key] ?? null]);
    }

    return $got;
}

function refused(string $class, string $words, callable $call): void
{
    try {
        $call();
    } catch (Throwable $e) {
        same([$class, true], [$e::class, str_contains($e->getMessage(), $words) ?: $e->getMessage()]);

        return;
    }
    throw new RuntimeException("no $class about $words");
}

function take(string $queue): stdClass
{
    return json_decode(pogo_queue_reserve([$queue], 60));
}

/** @return list<string> */
function payloads(string $queue, string $state = 'ready'): array
{
    return array_column(json_decode(pogo_queue_list($queue, $state), true)['jobs'], 'payload');
}
