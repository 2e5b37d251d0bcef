<?php

// One process of `bench.php --dispatch BYTES`. It dispatches jobs to a connection until it is ended.

declare(strict_types=1);

use App\Ballast;
use Illuminate\Contracts\Console\Kernel;
use Illuminate\Support\Facades\Queue;
use Illuminate\Support\Str;

require getcwd() . '/vendor/autoload.php';

(require getcwd() . '/bootstrap/app.php')->make(Kernel::class)->bootstrap();

[, $bytes, $bulk, $connection] = $argv;
Queue::setDefaultDriver($connection);
$text = Str::random((int) $bytes);
touch(storage_path('dispatcher-' . getmypid()));

while (true) {
    if ($bulk === '0') {
        dispatch(new Ballast($text));
    } else {
        Queue::bulk(array_map(fn () => new Ballast($text), range(1, (int) $bulk)));
    }
}
