<?php

declare(strict_types=1);

namespace App;

use Illuminate\Support\ServiceProvider;
use stdClass;

final class Provider extends ServiceProvider
{
    public function boot(): void
    {
        require base_path('routes/web.php');

        $this->app->scoped('basket', fn () => new stdClass());
    }
}
