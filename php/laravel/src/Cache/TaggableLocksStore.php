<?php

declare(strict_types=1);

namespace Pogod\Laravel\Cache;

use Illuminate\Cache\TaggedCache;

/** "pogod-locks" over a store that has tags. Laravel finds that out by looking for the method. */
final class TaggableLocksStore extends LocksStore
{
    /** The tags are the other store's, and the locks stay pogod's. */
    public function tags(mixed $names): TaggedCache
    {
        // @mago-expect analysis:non-existent-method this class is used only for a store with tags
        return $this->values->tags(is_array($names) ? $names : func_get_args())->setStore($this);
    }

    /** cache:prune-stale-tags looks for this method too. */
    public function flushStaleTags(): void
    {
        if (method_exists($this->values, 'flushStaleTags')) {
            $this->values->flushStaleTags();
        }
    }
}
