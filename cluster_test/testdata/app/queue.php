<?php
// One queue, as the tests of options use it from a page.
declare(strict_types=1);

final class Queue
{
    public function __construct(public string $name)
    {
    }

    /** pogo_queue_$f of this queue; JSON is decoded. */
    public function __call(string $f, array $args): mixed
    {
        $answer = ("pogo_queue_$f")($this->name, ...$args);
        return is_string($answer) ? json_decode($answer, flags: JSON_THROW_ON_ERROR) : $answer;
    }

    public function push(string $payload, mixed ...$options): object
    {
        return $this->push_with($payload, $options);
    }

    /** Pushes a job for workers/plan.php, which does these steps in each attempt. */
    public function plan(array $steps, mixed ...$options): object
    {
        return $this->push(json_encode(['*' => $steps]), ...$options);
    }

    public function take(float $wait = 30): ?object
    {
        return json_decode(pogo_queue_reserve([$this->name], $wait));
    }

    public function payloads(string $state): array
    {
        return array_column($this->list($state)->jobs, 'payload');
    }

    /** Waits for a job in a state, and returns the first. */
    public function first(string $state): object
    {
        while (!$jobs = $this->list($state)->jobs) {
            usleep(20_000);
        }
        return $jobs[0];
    }
}

function millis(string $from, string $to): int
{
    return (new DateTime($to))->format('Uv') - (new DateTime($from))->format('Uv');
}
