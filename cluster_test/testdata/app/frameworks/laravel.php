<?php
// Returns the console kernel of a Laravel application that has one task, due every minute.
use Illuminate\Console\Scheduling\Schedule;
use Illuminate\{Contracts, Foundation};

require 'Illuminate/autoload.php';

final class Kernel extends Foundation\Console\Kernel
{
    protected function schedule(Schedule $schedule): void
    {
        $schedule->call(fn () => pogo_queue_push('hosted', 'a task'));
    }
}

$_ENV['APP_CONFIG_CACHE'] = __DIR__ . '/config.php';
$_ENV['APP_SERVICES_CACHE'] = getenv('E2E_RECORD') . '/services.php';
$_ENV['APP_PACKAGES_CACHE'] = getenv('E2E_RECORD') . '/packages.php';

$app = new Foundation\Application(__DIR__);
$app->singleton(Contracts\Debug\ExceptionHandler::class, Foundation\Exceptions\Handler::class);
$app->singleton(Contracts\Console\Kernel::class, Kernel::class);
Illuminate\Console\Application::starting(
    fn ($artisan) => $artisan->resolve(Illuminate\Console\Scheduling\ScheduleRunCommand::class),
);

return tap($app->make(Contracts\Console\Kernel::class))->bootstrap();
