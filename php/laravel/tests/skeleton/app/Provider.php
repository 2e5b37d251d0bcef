<?php

declare(strict_types=1);

namespace App;

use Illuminate\Database\Events\TransactionBeginning;
use Illuminate\Support\ServiceProvider;
use stdClass;

final class Provider extends ServiceProvider
{
    public function boot(): void
    {
        require base_path('routes/web.php');

        $this->app->scoped('basket', fn () => new stdClass());

        // SQLite waits for its lock only in a transaction that begins with a write.
        $this->app['events']->listen(function (TransactionBeginning $event) {
            $event->connection->statement('delete from job_batches where 0');
        });
    }
}
