<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support;

use Closure;
use Illuminate\Cache\ArrayLock;
use Illuminate\Cache\ArrayStore;
use Illuminate\Support\Facades\Cache;
use RuntimeException;

/** A cache store whose calls about locks throw while a closure says so. */
final class FailingStore extends ArrayStore
{
    public ?Closure $fails = null;

    public static function asDefault(): self
    {
        $store = new self();
        Cache::extend('failing', fn () => Cache::repository($store));
        config(['cache.stores.failing' => ['driver' => 'failing'], 'cache.default' => 'failing']);
        app()->forgetInstance('cache.store');

        return $store;
    }

    public function lock($name, $seconds = 0, $owner = null)
    {
        return new class ($this, $name, $seconds, $owner) extends ArrayLock {
            public function acquire()
            {
                $this->failIfDue();

                return parent::acquire();
            }

            public function forceRelease()
            {
                $this->failIfDue();
                parent::forceRelease();
            }

            protected function getCurrentOwner()
            {
                $this->failIfDue();

                return $this->store->locks[$this->name]['owner'] ?? null;
            }

            private function failIfDue(): void
            {
                throw_if($this->store->fails?->__invoke($this->name), new RuntimeException('the store is away'));
            }
        };
    }

    /** @return list<string> */
    public function uniqueLocks(): array
    {
        return array_values(preg_grep('/^laravel_unique_job:/', array_keys($this->locks)));
    }
}
