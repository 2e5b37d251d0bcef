<?php

// Writes orders to the connection that its argument names, and is killed meanwhile.

declare(strict_types=1);

use App\Step;
use Illuminate\Contracts\Console\Kernel;
use Illuminate\Support\Facades\DB;
use Pogod\Tests\Outbox\Orders;

require 'vendor/autoload.php';
require __DIR__ . '/../../../tests/Outbox/Orders.php';

(require 'bootstrap/app.php')->make(Kernel::class)->bootstrap();
$kind = $argv[1];

$orders = new Orders(
    fn (Closure $work) => DB::connection($kind)->transaction($work),
    function (string $name) use ($kind): void {
        DB::connection($kind)->table('orders')->insert(['name' => $name]);
        dispatch(new Step($name))->onQueue($kind)->afterCommit();
    },
);
$orders->writeUntilStopped((int) $argv[2]);
