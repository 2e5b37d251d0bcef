<?php

declare(strict_types=1);

namespace App\Compare\Jobs;

use App\Compare\Record;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Queue\InteractsWithQueue;
use RuntimeException;
use Throwable;

final class Listener implements ShouldQueue
{
    use InteractsWithQueue;

    public int $tries = 2;
    public string $queue = 'high';

    public function handle(string $order): void
    {
        Record::add("heard of $order#{$this->attempts()}");
        throw_if($order === 'a lost order', new RuntimeException('boom'));
    }

    public function failed(string $order, Throwable $e): void
    {
        Record::add("failed() $order " . Record::exception($e));
    }
}
