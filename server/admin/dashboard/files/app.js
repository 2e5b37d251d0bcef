var gr,Ie,Fi,Fm,Qn,Ni,Di,qi,Pl,fr,Ps,ji,Nl,Cl,El,Dm,pr={},hr=[],qm=/acit|ex(?:s|g|n|p|$)|rph|grid|ows|mnc|ntw|ine[ch]|zoo|^ord|itera/i,br=Array.isArray;function En(e,t){for(var n in t)e[n]=t[n];return e}
function Al(e){e&&e.parentNode&&e.parentNode.removeChild(e)}function Rl(e,t,n){var o,s,r,a={};for(r in t)r=="key"?o=t[r]:r=="ref"?s=t[r]:a[r]=t[r];if(arguments.length>2&&(a.children=arguments.length>3?
gr.call(arguments,2):n),typeof e=="function"&&e.defaultProps!=null)for(r in e.defaultProps)a[r]===void 0&&(a[r]=e.defaultProps[r]);return dr(e,a,o,s,null)}function dr(e,t,n,o,s){var r={type:e,props:t,
key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:s??++Fi,__i:-1,__u:0};return s==null&&Ie.vnode!=null&&Ie.vnode(r),r}function _r(e){return e.children}function mr(e,t){this.props=e,this.context=t}function ho(e,t){if(t==null)return e.__?ho(e.__,e.__i+1):null;for(var n;t<e.__k.length;t++)if((n=e.__k[t])!=null&&n.__e!=null)
return n.__e;return typeof e.type=="function"?ho(e):null}function jm(e){if(e.__P&&e.__d){var t=e.__v,n=t.__e,o=[],s=[],r=En({},t);r.__v=t.__v+1,Ie.vnode&&Ie.vnode(r),Ll(e.__P,r,t,e.__n,e.__P.namespaceURI,
32&t.__u?[n]:null,o,n??ho(t),!!(32&t.__u),s),r.__v=t.__v,r.__.__k[r.__i]=r,zi(o,r,s),t.__e=t.__=null,r.__e!=n&&Ii(r)}}function Ii(e){if((e=e.__)!=null&&e.__c!=null)return e.__e=e.__c.base=null,e.__k.some(
function(t){if(t!=null&&t.__e!=null)return e.__e=e.__c.base=t.__e}),Ii(e)}function Ai(e){(!e.__d&&(e.__d=!0)&&Qn.push(e)&&!$r.__r++||Ni!=Ie.debounceRendering)&&((Ni=Ie.debounceRendering)||Di)($r)}function $r(){
try{for(var e,t=1;Qn.length;)Qn.length>t&&Qn.sort(qi),e=Qn.shift(),t=Qn.length,jm(e)}finally{Qn.length=$r.__r=0}}function Wi(e,t,n,o,s,r,a,i,c,f,p){var $,m,b,y,T,O,A=o&&o.__k||hr,v=t.length;for(c=Im(n,
t,A,c,v),$=0;$<v;$++)(b=n.__k[$])!=null&&(m=b.__i!=-1&&A[b.__i]||pr,b.__i=$,O=Ll(e,b,m,s,r,a,i,c,f,p),y=b.__e,b.ref&&m.ref!=b.ref&&(m.ref&&Fl(m.ref,null,b),p.push(b.ref,b.__c||y,b)),T==null&&y!=null&&
(T=y),4&b.__u?(c=Bi(b,c,e),m.__e&&(m.__e=null)):typeof b.type=="function"&&O!==void 0?c=O:y&&(c=y.nextSibling),b.__u&=-7);return n.__e=T,c}function Im(e,t,n,o,s){var r,a,i,c,f,p=n.length,$=p,m=0;for(e.
__k=new Array(s),r=0;r<s;r++)(a=t[r])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a=="string"||typeof a=="number"||typeof a=="bigint"||a.constructor==String?a=e.__k[r]=dr(null,a,null,null,
null):br(a)?a=e.__k[r]=dr(_r,{children:a},null,null,null):a.constructor===void 0&&a.__b>0?a=e.__k[r]=dr(a.type,a.props,a.key,a.ref?a.ref:null,a.__v):e.__k[r]=a,c=r+m,a.__=e,a.__b=e.__b+1,i=null,(f=a.__i=
Wm(a,n,c,$))!=-1&&($--,(i=n[f])&&(i.__u|=2)),i==null||i.__v==null?(f==-1&&(s>p?m--:s<p&&m++),typeof a.type!="function"&&(a.__u|=4)):f!=c&&(f==c-1?m--:f==c+1?m++:(f>c?m--:m++,a.__u|=4))):e.__k[r]=null;
if($)for(r=0;r<p;r++)(i=n[r])!=null&&(2&i.__u)==0&&(i.__e==o&&(o=ho(i)),Ui(i,i));return o}function Bi(e,t,n){var o,s;if(typeof e.type=="function"){for(o=e.__k,s=0;o&&s<o.length;s++)o[s]&&(o[s].__=e,t=
Bi(o[s],t,n));return t}e.__e!=t&&(t&&e.type&&!t.parentNode&&(t=ho(e)),t=n.insertBefore(e.__e,t||null));do t=t&&t.nextSibling;while(t!=null&&t.nodeType==8);return t}function Wm(e,t,n,o){var s,r,a,i=e.key,c=e.type,f=t[n],p=f!=null&&(2&f.__u)==0;if(f===null&&i==null||p&&i==f.key&&c==f.type)return n;if(o>(p?1:0)){for(s=n-1,r=n+1;s>=0||r<t.length;)if((f=t[a=s>=0?s--:
r++])!=null&&(2&f.__u)==0&&i==f.key&&c==f.type)return a}return-1}function Ri(e,t,n){t[0]=="-"?e.setProperty(t,n??""):e[t]=n==null?"":typeof n!="number"||qm.test(t)?n:n+"px"}function ur(e,t,n,o,s){var r,
a;e:if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.cssText=o=""),o)for(t in o)n&&t in n||Ri(e.style,t,"");if(n)for(t in n)o&&n[t]==o[t]||Ri(e.style,t,n[t])}else if(t[0]==
"o"&&t[1]=="n")r=t!=(t=t.replace(ji,"$1")),a=t.toLowerCase(),t=a in e||t=="onFocusOut"||t=="onFocusIn"?a.slice(2):t.slice(2),e.l||(e.l={}),e.l[t+r]=n,n?o?n[Ps]=o[Ps]:(n[Ps]=Nl,e.addEventListener(t,r?El:
Cl,r)):e.removeEventListener(t,r?El:Cl,r);else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&
t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{e[t]=n??"";break e}catch{}typeof n=="function"||(n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(
t,t=="popover"&&n==1?"":n))}}function Li(e){return function(t){if(this.l){var n=this.l[t.type+e];if(t[fr]==null)t[fr]=Nl++;else if(t[fr]<n[Ps])return;return n(Ie.event?Ie.event(t):t)}}}function Ll(e,t,n,o,s,r,a,i,c,f){
var p,$,m,b,y,T,O,A,v,P,M,V,R,oe,Y,re,Q=t.type;if(t.constructor!==void 0)return null;128&n.__u&&(c=!!(32&n.__u),r=[i=t.__e=n.__e]),(p=Ie.__b)&&p(t);e:if(typeof Q=="function"){$=a.length;try{if(v=t.props,
P=Q.prototype&&Q.prototype.render,M=(p=Q.contextType)&&o[p.__c],V=p?M?M.props.value:p.__:o,n.__c?A=(m=t.__c=n.__c).__=m.__E:(P?t.__c=m=new Q(v,V):(t.__c=m=new mr(v,V),m.constructor=Q,m.render=Hm),M&&M.
sub(m),m.state||(m.state={}),m.__n=o,b=m.__d=!0,m.__h=[],m._sb=[]),P&&m.__s==null&&(m.__s=m.state),P&&Q.getDerivedStateFromProps!=null&&(m.__s==m.state&&(m.__s=En({},m.__s)),En(m.__s,Q.getDerivedStateFromProps(
v,m.__s))),y=m.props,T=m.state,m.__v=t,b)P&&Q.getDerivedStateFromProps==null&&m.componentWillMount!=null&&m.componentWillMount(),P&&m.componentDidMount!=null&&m.__h.push(m.componentDidMount);else{if(P&&
Q.getDerivedStateFromProps==null&&v!==y&&m.componentWillReceiveProps!=null&&m.componentWillReceiveProps(v,V),t.__v==n.__v||!m.__e&&m.shouldComponentUpdate!=null&&m.shouldComponentUpdate(v,m.__s,V)===!1){
t.__v!=n.__v&&(m.props=v,m.state=m.__s,m.__d=!1),t.__e=n.__e,t.__k=n.__k,t.__k.some(function(N){N&&(N.__=t)}),hr.push.apply(m.__h,m._sb),m._sb=[],m.__h.length&&a.push(m),i=ho(n);break e}m.componentWillUpdate!=
null&&m.componentWillUpdate(v,m.__s,V),P&&m.componentDidUpdate!=null&&m.__h.push(function(){m.componentDidUpdate(y,T,O)})}if(m.context=V,m.props=v,m.__P=e,m.__e=!1,R=Ie.__r,oe=0,P)m.state=m.__s,m.__d=
!1,R&&R(t),p=m.render(m.props,m.state,m.context),hr.push.apply(m.__h,m._sb),m._sb=[];else do m.__d=!1,R&&R(t),p=m.render(m.props,m.state,m.context),m.state=m.__s;while(m.__d&&++oe<25);m.state=m.__s,m.
getChildContext!=null&&(o=En(En({},o),m.getChildContext())),P&&!b&&m.getSnapshotBeforeUpdate!=null&&(O=m.getSnapshotBeforeUpdate(y,T)),Y=p!=null&&p.type===_r&&p.key==null?Vi(p.props.children):p,i=Wi(e,
br(Y)?Y:[Y],t,n,o,s,r,a,i,c,f),m.base=t.__e,t.__u&=-161,m.__h.length&&a.push(m),A&&(m.__E=m.__=null)}catch(N){if(a.length=$,t.__v=null,c||r!=null){if(N.then){for(t.__u|=c?160:128;i&&i.nodeType==8&&i.nextSibling;)
i=i.nextSibling;r!=null&&(r[r.indexOf(i)]=null),t.__e=i}else if(r!=null)for(re=r.length;re--;)Al(r[re])}else t.__e=n.__e;t.__k==null&&(t.__k=n.__k||[]),N.then||Hi(t),Ie.__e(N,t,n)}}else r==null&&t.__v==
n.__v?(t.__k=n.__k,t.__e=n.__e):i=t.__e=Bm(n.__e,t,n,o,s,r,a,c,f);return(p=Ie.diffed)&&p(t),128&t.__u?void 0:i}function Hi(e){e&&(e.__c&&(e.__c.__e=!0),e.__k&&e.__k.some(Hi))}function zi(e,t,n){for(var o=0;o<
n.length;o++)Fl(n[o],n[++o],n[++o]);Ie.__c&&Ie.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(r){r.call(s)})}catch(r){Ie.__e(r,s.__v)}})}function Vi(e){return typeof e!="object"||e==
null||e.__b>0?e:br(e)?e.map(Vi):e.constructor!==void 0?null:En({},e)}function Bm(e,t,n,o,s,r,a,i,c){var f,p,$,m,b,y,T,O=n.props||pr,A=t.props,v=t.type;if(v=="svg"?s="http://www.w3.org/2000/svg":v=="ma\
th"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://www.w3.org/1999/xhtml"),r!=null){for(f=0;f<r.length;f++)if((b=r[f])&&"setAttribute"in b==!!v&&(v?b.localName==v:b.nodeType==3)){e=b,r[f]=null;break}}
if(e==null){if(v==null)return document.createTextNode(A);e=document.createElementNS(s,v,A.is&&A),i&&(Ie.__m&&Ie.__m(t,r),i=!1),r=null}if(v==null)O===A||i&&e.data==A||(e.data=A);else{if(r=v=="textarea"&&
A.defaultValue!=null?null:r&&gr.call(e.childNodes),!i&&r!=null)for(O={},f=0;f<e.attributes.length;f++)O[(b=e.attributes[f]).name]=b.value;for(f in O)b=O[f],f=="dangerouslySetInnerHTML"?$=b:f=="childre\
n"||f in A||f=="value"&&"defaultValue"in A||f=="checked"&&"defaultChecked"in A||ur(e,f,null,b,s);for(f in A)b=A[f],f=="children"?m=b:f=="dangerouslySetInnerHTML"?p=b:f=="value"?y=b:f=="checked"?T=b:i&&
typeof b!="function"||O[f]===b||ur(e,f,b,O[f],s);if(p)i||$&&(p.__html==$.__html||p.__html==e.innerHTML)||(e.innerHTML=p.__html),t.__k=[];else if($&&(e.innerHTML=""),Wi(t.type=="template"?e.content:e,br(
m)?m:[m],t,n,o,v=="foreignObject"?"http://www.w3.org/1999/xhtml":s,r,a,r?r[0]:n.__k&&ho(n,0),i,c),r!=null)for(f=r.length;f--;)Al(r[f]);i&&v!="textarea"||(f="value",v=="progress"&&y==null?e.removeAttribute(
"value"):y!=null&&(y!==e[f]||v=="progress"&&!y||v=="option"&&y!=O[f])&&ur(e,f,y,O[f],s),f="checked",T!=null&&T!=e[f]&&ur(e,f,T,O[f],s))}return e}function Fl(e,t,n){try{if(typeof e=="function"){var o=typeof e.
__u=="function";o&&e.__u(),o&&t==null||(e.__u=e(t))}else e.current=t}catch(s){Ie.__e(s,n)}}function Ui(e,t,n){var o,s;if(Ie.unmount&&Ie.unmount(e),(o=e.ref)&&(o.current&&o.current!=e.__e||Fl(o,null,t)),
(o=e.__c)!=null){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(r){Ie.__e(r,t)}o.base=o.__P=o.__n=null}if(o=e.__k)for(s=0;s<o.length;s++)o[s]&&Ui(o[s],t,n||typeof e.type!="function");n||
Al(e.__e),e.__c=e.__=e.__e=void 0}function Hm(e,t,n){return this.constructor(e,n)}function Gi(e,t,n){var o,s,r,a;t==document&&(t=document.documentElement),Ie.__&&Ie.__(e,t),s=(o=typeof n=="function")?
null:n&&n.__k||t.__k,r=[],a=[],Ll(t,e=(!o&&n||t).__k=Rl(_r,null,[e]),s||pr,pr,t.namespaceURI,!o&&n?[n]:s?null:t.firstChild?gr.call(t.childNodes):null,r,!o&&n?n:s?s.__e:t.firstChild,o,a),zi(r,e,a),e.props.
children=null}gr=hr.slice,Ie={__e:function(e,t,n,o){for(var s,r,a;t=t.__;)if((s=t.__c)&&!s.__)try{if((r=s.constructor)&&r.getDerivedStateFromError!=null&&(s.setState(r.getDerivedStateFromError(e)),a=s.__d),s.componentDidCatch!=
null&&(s.componentDidCatch(e,o||{}),a=s.__d),a)return s.__E=s}catch(i){e=i}throw e}},Fi=0,Fm=function(e){return e!=null&&e.constructor===void 0},mr.prototype.setState=function(e,t){var n;n=this.__s!=null&&
this.__s!=this.state?this.__s:this.__s=En({},this.state),typeof e=="function"&&(e=e(En({},n),this.props)),e&&En(n,e),e!=null&&this.__v&&(t&&this._sb.push(t),Ai(this))},mr.prototype.forceUpdate=function(e){
this.__v&&(this.__e=!0,e&&this.__h.push(e),Ai(this))},mr.prototype.render=_r,Qn=[],Di=typeof Promise=="function"?Promise.prototype.then.bind(Promise.resolve()):setTimeout,qi=function(e,t){return e.__v.
__b-t.__v.__b},$r.__r=0,Pl=Math.random().toString(8),fr="__d"+Pl,Ps="__a"+Pl,ji=/(PointerCapture)$|Capture$/i,Nl=0,Cl=Li(!1),El=Li(!0),Dm=0;var $o,Ke,Dl,Ji,yr=0,nc=[],rt=Ie,Qi=rt.__b,Ki=rt.__r,Yi=rt.diffed,Zi=rt.__c,Xi=rt.unmount,ec=rt.__;function Cs(e,t){rt.__h&&rt.__h(Ke,e,yr||t),yr=0;var n=Ke.__H||(Ke.__H={__:[],__h:[]});return e>=n.__.
length&&n.__.push({}),n.__[e]}function G(e){return yr=1,zm(sc,e)}function zm(e,t,n){var o=Cs($o++,2);if(o.t=e,!o.__c&&(o.__=[n?n(t):sc(void 0,t),function(i){var c=o.__N?o.__N[0]:o.__[0],f=o.t(c,i);c!==
f&&(o.__N=[f,o.__[1]],o.__c.setState({}))}],o.__c=Ke,!Ke.__f)){var s=function(i,c,f){if(!o.__c.__H)return!0;var p=!1,$=o.__c.props!==i;if(o.__c.__H.__.some(function(b){if(b.__N){p=!0;var y=b.__[0];b.__=
b.__N,b.__N=void 0,y!==b.__[0]&&($=!0)}}),r){var m=r.call(this,i,c,f);return p?m||$:m}return!p||$};Ke.__f=!0;var r=Ke.shouldComponentUpdate,a=Ke.componentWillUpdate;Ke.componentWillUpdate=function(i,c,f){
if(this.__e){var p=r;r=void 0,s(i,c,f),r=p}a&&a.call(this,i,c,f)},Ke.shouldComponentUpdate=s}return o.__N||o.__}function Ot(e,t){var n=Cs($o++,3);!rt.__s&&jl(n.__H,t)&&(n.__=e,n.u=t,Ke.__H.__h.push(n))}
function We(e,t){var n=Cs($o++,4);!rt.__s&&jl(n.__H,t)&&(n.__=e,n.u=t,Ke.__h.push(n))}function _e(e){return yr=5,wt(function(){return{current:e}},[])}function wt(e,t){var n=Cs($o++,7);return jl(n.__H,t)&&(n.__=e(),n.__H=t,n.__h=e),n.__}function oc(e){var t=Cs($o++,10),n=G();return t.__=e,Ke.componentDidCatch||(Ke.componentDidCatch=function(o,s){t.__&&t.__(o,s),n[1](o)}),[n[0],function(){n[1](void 0)}]}function Vm(){for(var e;e=nc.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(wr),t.__h.some(ql),t.__h=[]}catch(n){t.__h=[],rt.__e(n,e.__v)}}}rt.__b=function(e){Ke=null,Qi&&Qi(e)},rt.__=function(e,t){
e&&t.__k&&t.__k.__m&&(e.__m=t.__k.__m),ec&&ec(e,t)},rt.__r=function(e){Ki&&Ki(e),$o=0;var t=(Ke=e.__c).__H;t&&(Dl===Ke?(t.__h=[],Ke.__h=[],t.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})):
(t.__h.some(wr),t.__h.some(ql),t.__h=[],$o=0)),Dl=Ke},rt.diffed=function(e){Yi&&Yi(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&(nc.push(t)!==1&&Ji===rt.requestAnimationFrame||((Ji=rt.requestAnimationFrame)||
Um)(Vm)),t.__H.__.some(function(n){n.u&&(n.__H=n.u,n.u=void 0)})),Dl=Ke=null},rt.__c=function(e,t){t.some(function(n){try{n.__h.some(wr),n.__h=n.__h.filter(function(o){return!o.__||ql(o)})}catch(o){t.
some(function(s){s.__h&&(s.__h=[])}),t=[],rt.__e(o,n.__v)}}),Zi&&Zi(e,t)},rt.unmount=function(e){Xi&&Xi(e);var t,n=e.__c;n&&n.__H&&(n.__H.__.some(function(o){try{wr(o)}catch(s){t=s}}),n.__H=void 0,t&&
rt.__e(t,n.__v))};var tc=typeof requestAnimationFrame=="function";function Um(e){var t,n=function(){clearTimeout(o),tc&&cancelAnimationFrame(t),setTimeout(e)},o=setTimeout(n,35);tc&&(t=requestAnimationFrame(
n))}function wr(e){var t=Ke,n=e.__c;typeof n=="function"&&(e.__c=void 0,n()),Ke=t}function ql(e){var t=Ke;e.__c=e.__(),Ke=t}function jl(e,t){return!e||e.length!==t.length||t.some(function(n,o){return n!==
e[o]})}function sc(e,t){return typeof t=="function"?t(e):t}var lc=new URL("../../api/v1/",import.meta.url),Il=`pogod ${lc.pathname}`,Gm=1e4,go=new EventTarget,Ve={name:"",role:"",session:!1,tokens:!1},Nn=class extends Error{constructor(t,n,o=0){super(n),this.
status=t,this.count=o}};function lt(e){return e instanceof Nn?e:new Nn(0,String(e))}function kr(){return Ve.role==="read"||Ze()}function Ze(){return Ve.role==="operate"||Ve.role==="admin"}function he(e,t){
let o=Object.entries(t).filter(([,s])=>s!==void 0&&s!=="").map(([s,r])=>`${s}=${encodeURIComponent(String(r))}`).join("&");return o?`${e}?${o}`:e}function ae(...e){return e.map(encodeURIComponent).join(
"/")}function Sn(e,t){let n=AbortSignal.timeout(Gm);return Wl("GET",e,{signal:t?AbortSignal.any([t,n]):n})}async function ke(e,t,n){let o={body:typeof n=="object"?JSON.stringify(n):n};try{return await Wl(
e,t,o)}catch(s){if(lt(s).status!==419)throw s;return await zl(),Wl(e,t,o)}}function Yo(){go.dispatchEvent(new Event("change"))}async function Wl(e,t,n){if(/\/\.\.?(?:[/?]|$)/.test(t))throw new Nn(400,
'A browser cannot ask for the names "." and "..".');let o=new Headers({Accept:"application/json"}),s=Bl();s&&o.set("Authorization",`Bearer ${s}`),e==="GET"?Jm(o):(o.set("Content-Type","application/jso\
n"),Ve.csrf_token&&o.set("X-CSRF-TOKEN",Ve.csrf_token));let r;try{r=await fetch(new URL(t,lc),{...n,method:e,headers:o})}catch{let c=e==="GET"?"":" The change may have been made: look before you try a\
gain.";throw new Nn(0,`The node does not answer.${c}`)}let a=await r.json().catch(()=>{});if(r.ok&&(a!==void 0||r.status===204))return a;[401,403].includes(r.status)&&t!=="session"&&go.dispatchEvent(new Event(
"refused"));let i=a?.detail??a?.message??`The answer (${r.status}) is not one of pogod's.`;throw new Nn(r.status,i,a?.count)}function Jm(e){let t=`${rc(16)}-${rc(8)}`;e.set("traceparent",`00-${t}-00`),
e.set("sentry-trace",`${t}-0`)}function rc(e){return Array.from(crypto.getRandomValues(new Uint8Array(e)),t=>t.toString(16).padStart(2,"0")).join("")}var vr="";function Bl(){try{return localStorage.getItem(
Il)??vr}catch{return vr}}function Hl(e){vr="";try{e?localStorage.setItem(Il,e):localStorage.removeItem(Il)}catch{vr=e}}async function zl(){let e=Bl();try{Ve=await Sn("session")}catch(t){if(lt(t).status!==
401||!e)throw t;Bl()===e&&Hl(""),Ve=await Sn("session")}return Ve}async function ac(e){let t=await ke("POST","session",e);Hl(t.secret)}async function ic(){try{await ke("DELETE","session")}finally{Hl("")}}function S(e,t={}){return he(`#/${e}`,t)}function ft({queue:e,id:t}){return S("job",{queue:e,id:t})}function Vl(){let[,e="",t=""]=/^#\/([^?]*)\??(.*)$/.exec(location.hash)??[];return{view:e,params:Object.
fromEntries(new URLSearchParams(t))}}function xe(e){let{view:t,params:n}=Vl();return S(t,{...n,...e})}function Kn(e){location.hash=e}function bo(e){location.replace(e)}function cc(){let[e,t]=G(Vl);return Ot(
()=>{let n=()=>t(Vl());return addEventListener("hashchange",n),n(),()=>removeEventListener("hashchange",n)},[]),e}function Es(e){let t;return()=>t??=e()}var Qm=Es(()=>new Intl.NumberFormat("en")),Km=Es(()=>new Intl.NumberFormat("en",{notation:"compact",maximumSignificantDigits:3})),uc=Es(()=>new Intl.DateTimeFormat(
"en-GB",{day:"numeric",month:"short",hour:"2-digit",minute:"2-digit",second:"2-digit",timeZoneName:"short"})),Ym=Es(()=>new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"})),Zm=Es(()=>new Intl.
DateTimeFormat("en-GB",{weekday:"short",day:"numeric"})),fe="\u2013",C=e=>Qm().format(e),An=e=>Km().format(e);function yt(e){return e===null?fe:e>0&&e<.01?"<0.01":e>=100?C(Math.round(e)):String(Number(
e.toFixed(e>=10?1:2)))}function J(e,t,n=`${t}s`){return`${C(e)} ${e===1?t:n}`}function Ut(e){let t=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4);return`${yt(e/1024**t)} ${["B","KiB","MiB","GiB",
"TiB"][t]}`}function Ns(e){return e>0&&e<.01?"<1%":`${Math.floor(e*100+1e-9)}%`}function we(e){return e===null?fe:e<.001?"<1 ms":e<.9995?`${yt(Math.round(e*1e4)/10)} ms`:e<59.95?`${yt(Math.round(e*10)/
10)} s`:Xe(Math.round(e))}function Xe(e){let t=Math.max(Math.floor(e),0),n=(o,s,r,a)=>{let i=Math.floor(t%o/r);return`${Math.floor(t/o)} ${s}${i&&t<10*o?` ${i} ${a}`:""}`};return t<60?`${t} s`:t<3600?
n(60,"min",1,"s"):t<86400?n(3600,"h",60,"min"):n(86400,"d",3600,"h")}var Ul=0;function fc(e){let t=Date.parse(e)-Date.now();Math.abs(t-Ul)>3e3&&(Ul=t)}var Gt=()=>(Date.now()+Ul)/1e3,I=e=>Date.parse(e)/
1e3,Tt=e=>Xe(Gt()-I(e));function Rn(e){let t=Gt()-I(e);return Math.abs(t)<1?t>0?"just now":"now":t>0?`${Xe(t).split(" ",2).join(" ")} ago`:`in ${Xe(t>-60?-t:Math.floor(-t/60)*60)}`}var xr=()=>uc().formatToParts().
find(({type:e})=>e==="timeZoneName")?.value??"",Ee=e=>uc().format(e*1e3),As=e=>Ym().format(e*1e3),dc=e=>Zm().format(e*1e3);function $e(e){let t=/^(?!pogo)[a-z]+[ ,]/.test(e)?e[0].toUpperCase()+e.slice(
1):e;return/[.!?]$/.test(t)||!t?t:`${t}.`}function pn(e){return e.split(`
`,1)[0].replace(/^Laravel: /,"").replace(/ in \/\S*\/(?=[^/\s]+:(?:\d+|‹…›)$)/," in ")}function mc(e){let t=e.search(/^[\w\\]+(?:: .*)? in \S+:\d+\nStack trace:\n#0 /m);return t<0?{output:e,reason:""}:
{output:e.slice(0,t),reason:e.slice(t)}}var Ln={ready:"Ready",delayed:"Delayed",reserved:"Reserved",failed:"Failed",completed:"Completed"};var Xm=1e4,ep=350,Gl=!1,Jl=0,Rs=()=>history.state??{};function Sr(e){history.replaceState({...Rs(),...e},"")}function pc(e,t){let n=_e(null),o=_e(t);return We(()=>(o.current!==t&&(n.current?.contains(
document.activeElement)||n.current?.focus({preventScroll:!0}),scrollTo(0,0)),o.current=t,Rs().top===void 0?void 0:tp(Rs())),[e]),n}function tp({top:e=0,link:t}){let n=new AbortController,o=new ResizeObserver(
a),s=setTimeout(r,Xm);function r(){Gl=!1,clearTimeout(s),o.disconnect(),n.abort()}function a(){scrollTo(0,e);let c=[...document.querySelector("main")?.getElementsByTagName("a")??[]].find(({hash:f})=>f===
t);c?.focus({preventScroll:!0}),scrollY>=e-1&&(c||!t)&&r()}Gl=!0;for(let i of["wheel","pointerdown","keydown"])addEventListener(i,r,{signal:n.signal,passive:!0});return o.observe(document.body),r}function np({
target:e}){let t=e instanceof Element?e.closest("a"):null;t&&Sr({top:scrollY,link:t.closest("main")?t.hash:void 0})}function op(){clearTimeout(Jl),Gl||(Jl=setTimeout(()=>Sr({top:scrollY,link:void 0}),
ep))}history.scrollRestoration="manual";addEventListener("click",np);addEventListener("scroll",op,{passive:!0});addEventListener("popstate",()=>clearTimeout(Jl));var Se=2e3,Re=5e3,ot=15e3;function Ql(e,t){let n=new AbortController,o=0;async function s(i){clearTimeout(o),n.abort();let{signal:c}=n=new AbortController;(i||!document.hidden)&&await e(c,i),c.aborted||
(o=setTimeout(s,t,!1))}let r=()=>s(!0),a=()=>document.hidden||s(!1);return go.addEventListener("change",r),document.addEventListener("visibilitychange",a),s(!0),()=>{clearTimeout(o),n.abort(),go.removeEventListener(
"change",r),document.removeEventListener("visibilitychange",a)}}var sp=0;function Kl(e){We(()=>{let t=n=>document.querySelector("main")?.setAttribute("aria-busy",String((sp+=n)>0));return t(Number(e)),
()=>t(-Number(e))},[e])}function W(e,t){let[n,o]=G({});return Kl(e!==""&&n.path!==e),We(()=>{if(e)return Ql(async s=>{try{let r=await Sn(e,s);s.aborted||o({path:e,data:r})}catch(r){if(s.aborted)return;
let a=lt(r);o(i=>({path:e,data:i.path===e?i.data:void 0,problem:a}))}},t)},[e,t]),e?n:{}}function hc(){let[,e]=G(0);We(()=>{let t=setInterval(()=>document.hidden||e(n=>n+1),1e3);return()=>clearInterval(
t)},[])}function Zo(e){return e?matchMedia("(hover: hover)").matches&&e.matches(":hover")||!!e.querySelector(":focus-visible"):!1}var gc=function(e,t,n,o){var s;t[0]=0;for(var r=1;r<t.length;r++){var a=t[r++],i=t[r]?(t[0]|=a?1:2,n[t[r++]]):t[++r];a===3?o[0]=i:a===4?o[1]=Object.assign(o[1]||{},i):a===5?(o[1]=o[1]||{})[t[++r]]=i:a===
6?o[1][t[++r]]+=i+"":a?(s=e.apply(i,gc(e,i,n,["",null])),o.push(s),i[0]?t[0]|=2:(t[r-2]=0,t[r]=s)):o.push(i)}return o},$c=new Map;function bc(e){var t=$c.get(this);return t||(t=new Map,$c.set(this,t)),
(t=gc(this,t.get(e)||(t.set(e,t=(function(n){for(var o,s,r=1,a="",i="",c=[0],f=function(m){r===1&&(m||(a=a.replace(/^\s*\n\s*|\s*\n\s*$/g,"")))?c.push(0,m,a):r===3&&(m||a)?(c.push(3,m,a),r=2):r===2&&a===
"..."&&m?c.push(4,m,0):r===2&&a&&!m?c.push(5,0,!0,a):r>=5&&((a||!m&&r===5)&&(c.push(r,0,a,s),r=6),m&&(c.push(r,m,0,s),r=6)),a=""},p=0;p<n.length;p++){p&&(r===1&&f(),f(p));for(var $=0;$<n[p].length;$++)
o=n[p][$],r===1?o==="<"?(f(),c=[c],r=3):a+=o:r===4?a==="--"&&o===">"?(r=1,a=""):a=o+a[0]:i?o===i?i="":a+=o:o==='"'||o==="'"?i=o:o===">"?(f(),r=1):r&&(o==="="?(r=5,s=a,a=""):o==="/"&&(r<5||n[p][$+1]===
">")?(f(),r===3&&(c=c[0]),r=c,(c=c[0]).push(2,0,r),r=0):o===" "||o==="	"||o===`
`||o==="\r"?(f(),r=2):a+=o),r===3&&a==="!--"&&(r=4,c=c[0])}return f(),c})(e)),t),arguments,[])).length>1?t:t[0]}var l=bc.bind(Rl);var rp={overview:"M1.5 8.5h3l2-5.5 3 10 2-4.5h3",pages:"M2 3h12v10H2zM2 6h12M4.25 4.5h.01",queues:"M2.5 4h11M2.5 8h8M2.5 12h5",jobs:"M2.5 3.5h11v9h-11zM5.5 8l2 2 3-4",names:"M2.5 2.5h5l6 6-5 5-6-6zM5.\
5 5.5h.01",batches:"M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3",schedules:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3l2 1.5",locks:"M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 015 0v2M8 9.75v1",workers:"M4 4h8v8H4zM\
6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",channels:"M8 8h.01M5.5 5.5a3.5 3.5 0 000 5M10.5 5.5a3.5 3.5 0 010 5M3.4 3.4a6.5 6.5 0 000 9.2M12.6 3.4a6.5 6.5 0 01\
0 9.2",cluster:"M2.5 2.5h11v4.5h-11zM2.5 9h11v4.5h-11zM5 4.75h.01M5 11.25h.01",good:"M8 2a6 6 0 100 12A6 6 0 008 2zM5.5 8.2l1.8 1.8 3.2-3.8",warn:"M8 2.2l6.3 11H1.7zM8 6.5v3M8 11.4h.01",bad:"M8 2a6 6 \
0 100 12A6 6 0 008 2zM8 5v3.5M8 10.8h.01",calm:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5.2h.01",close:"M4.5 4.5l7 7M11.5 4.5l-7 7",delete:"M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",theme:"M8 2a\
6 6 0 100 12A6 6 0 008 2zM8 2v12M8 6l3-3M8 9.5l5-5M8 13l5.8-5.8"};function jt({name:e}){return l`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${rp[e]} /></svg>`}var Tr=()=>{},_c=()=>{};function _o(e){_c({content:e})}function Yl(e){Tr(e)}function wc(){let[e,t]=G(void 0),[n,o]=G(void 0),s=_e(null);[Tr,_c]=[t,o],Ot(()=>{let i=e&&!e.bad?setTimeout(t,8e3,void 0):0;
return()=>clearTimeout(i)},[e]);let r=()=>s.current?.close();return We(()=>(n&&s.current?.showModal(),addEventListener("hashchange",r),()=>removeEventListener("hashchange",r)),[n]),l`<dialog ref=${s} aria-labelledby="question" onClose=${()=>s.
current?.open||o(void 0)}>${n?.content(r)}</dialog>
		<div class="messages" role="status">
			${e&&l`<div class="message ${e.bad?"bad":""}">
				<${jt} name=${e.bad?"bad":"good"} />
				<span>${e.text} ${e.href&&l`<a href=${e.href}>Show the job</a>`}</span>
				<button class="plain" aria-label="Dismiss" onClick=${()=>t(void 0)}>
					<${jt} name="close" />
				</button>
			</div>`}
		</div>`}function st({verb:e,of:t,act:n,ask:o,style:s,children:r}){let[a,i]=G(!1);if(!Ze())return null;async function c(){if(!a){i(!0);try{Tr(await n())}catch(p){Tr({text:$e(lt(p).message),bad:!0})}i(
!1),Yo()}}let f=p=>l`<h2 id="question">${o?.[0]}</h2>
		<p>${o?.[1]}</p>
		<div class="actions">
			<button onClick=${p}>${o?.[2]??"Keep it"}</button>
			<button class=${s==="primary"?s:"danger"} onClick=${()=>(p(),c())}>${e}</button>
		</div>`;return l`<button class=${s} aria-label=${t&&`${e} ${t}`} title=${r?e:void 0}
			aria-disabled=${a} onClick=${o?()=>_o(f):c}>
		${r??e}
	</button>`}function Ls({kind:e,name:t,paused:n,style:o}){return l`<${st} verb=${n?"Resume":"Pause"} of=${t} act=${async()=>(await ke("POST",ae(e,t,n?"resume":"pause")),{text:n?`Resumed ${t}.`:`Paused\
 ${t}. What runs now will finish.`})} style=${o} />`}function ce({title:e,above:t,badge:n,children:o}){return Ot(()=>{document.title=`${e} \xB7 ${Ve.application?.name??"pogod"}`},[e]),l`<header class="heading">
		<div class="title">
			${t&&l`<a class="above" href=${t[1]}>${t[0]}</a>`}
			<div><h1><bdi>${e}</bdi></h1>${n}</div>
		</div>
		<div class="actions">${o}</div>
	</header>`}function q({title:e,aside:t,children:n}){return l`<section class="card">
		${e&&l`<header><h2>${e}</h2><div class="aside">${t}</div></header>`} ${n}
	</section>`}function Te({label:e,value:t,note:n,href:o,tone:s}){return l`<${o?"a":"div"} class="figure" href=${o}>
		<span class="label">${e}</span>
		<span class="value ${s??""}">${t}</span>
		<span class="note">${n}</span>
	<//>`}function de({tone:e="calm",children:t}){return l`<span class="badge ${e}">${t}</span>`}function ne({title:e,children:t}){return l`<div class="empty"><strong>${e}</strong><p>${t}</p></div>`}function X({
tone:e,children:t}){return l`<div class="callout ${e}"><${jt} name=${e} /><div>${t}</div></div>`}function se({of:e}){return e.problem?l`<${X} tone="bad">${$e(e.problem.message)}<//>`:l`<div class="loading"></div>`}
function me({at:e}){return e?l`<time datetime=${e} title=${Ee(I(e))}>${Rn(e)}</time>`:fe}function Pt({name:e}){let t=/^[\w\\]+$/.test(e)?e.lastIndexOf("\\")+1:0;return l`<bdi><span class="namespace">${e.
slice(0,t)}</span>${e.slice(t)}</bdi>`}function yc({tags:e}){return e.map(t=>l`<a class="tag" href=${S("jobs",{tag:t})}>${t}</a>`)}function Fn({n:e,href:t,label:n,tone:o}){return e===0?l`<span class="faint">0</span>`:
l`<a class="count ${o??""}" href=${t} aria-label="${C(e)} ${n}">${C(e)}</a>`}function Jt({rows:e}){let t=e.filter(([,n])=>n||n===0);return l`<dl class="facts">${t.map(([n,o])=>l`<dt>${n}</dt><dd>${o}</dd>`)}</dl>`}
function Xo({label:e,children:t}){return l`<pre tabindex="0" role="group" aria-label=${e}>${t}</pre>`}function Yn({label:e,options:t,param:n,value:o}){return l`<div class="choice" role="group" aria-label=${e}>
		${t.map(([s,r])=>l`
			<a href=${xe({[n]:s,from:""})} aria-current=${s===o}>${r}</a>
		`)}
	</div>`}function vt({label:e,param:t="match",page:n="from",value:o=""}){let[s,r]=G(o),a=_e(0);Ot(()=>r(c=>c.trim()===o?c:o),[o]),Ot(()=>()=>clearTimeout(a.current),[]);function i({currentTarget:{value:c}}){
r(c),clearTimeout(a.current),a.current=setTimeout(()=>bo(xe({[t]:c.trim(),[n]:""})),150)}return l`<input type="search" aria-label=${e} placeholder=${e} value=${s} onInput=${i} />`}function es(e,t=""){
return e.toLowerCase().includes(t.toLowerCase())}function wo(e){try{return e(localStorage)??null}catch{return null}}var Xl=new URL("icon.svg",import.meta.url).href;function vc({entry:e,overview:t,away:n,onSignOut:o}){let s=_e(null);We(()=>{let $=s.current?.querySelector("[aria-current]");s.current?.scrollTo(($?.offsetLeft??
0)-100,0)},[e]);let r=t?.troubled_tasks?.total??0,a=[["","Overview"],["pages","Pages",t?.pages.failing,"failed lately"],["queues","Queues"],["jobs","Jobs",t?.jobs.failed,"failed"],["names","Names"],["\
batches","Batches"],["schedules","Schedules",t&&t.schedules.failing_total+r,"failing"],["locks","Locks"],["workers","Workers"],["channels","Channels"],["cluster","Cluster",t?.nodes.down.length,"down"]],
{application:i}=Ve,c=a.filter(([$])=>$!=="batches"||Ve.batches),f=Ve.name==="anyone"?t?.node.mode:Ve.name,p=()=>ic().then(o,o);return l`<nav class="navigation" aria-label="Views">
		<a class="brand" href=${S("")}>
			<img src=${Xl} alt="" width="24" height="24" />
			<span>${i?.name??"pogod"}</span>
		</a>
		<ul ref=${s}>
			${c.map(([$,m,b,y])=>l`<li>
				<a href=${S($)} aria-current=${$===e?"page":void 0}>
					<${jt} name=${$||"overview"} />
					${m}
					${!!b&&l`<span class="wrong">${An(b)}<span class="unseen"> ${y}</span></span>`}
				</a>
			</li>`)}
		</ul>
		<div class="about">
			<div class="who">
				${t&&l`<p class="live ${n?"bad":"good"}" title="pogod ${t.node.version}">
					${t.node.name}
				</p>`}
				<p>${f}${Ve.role==="read"&&" \xB7 read only"}</p>
				${i&&/^https?:/.test(i.url)&&l`
					<p><a href=${i.url}>To the application</a></p>
				`}
			</div>
			${Ve.session&&l`<button class="link" onClick=${p}>Sign out</button>`}
			<${lp} />
		</div>
	</nav>`}var Zl="pogod theme",ea=matchMedia("(prefers-color-scheme: dark)");function kc(e){document.documentElement.dataset.theme=e??(ea.matches?"dark":"light"),dispatchEvent(new Event("theme"))}var xc=()=>kc(
wo(e=>e.getItem(Zl)));ea.addEventListener("change",xc);xc();function lp(){let[,e]=G(""),t=document.documentElement.dataset.theme==="dark"?"light":"dark";function n(){let o=t==="dark"===ea.matches;wo(s=>o?
s.removeItem(Zl):s.setItem(Zl,t)),kc(t),e(t)}return l`<button class="plain" aria-label="Use ${t} colours" title="Use ${t} colours" onClick=${n}>
		<${jt} name="theme" />
	</button>`}function Ne({label:e,columns:t,rows:n,id:o,order:s}){let r=t.filter($=>$!==!1),a=_e(null),i=_e(new Map),c=$=>i.current.get(o($))??i.current.size,f=Zo(a.current)?[...n].sort(($,m)=>c($)-c(m)):n;i.current=
new Map(f.map(($,m)=>[o($),m]));let p=r.map($=>l`
		<th scope="col" class=${$.style} aria-sort=${$.order&&$.order===s?"descending":void 0}>
			${$.order?l`<a href=${xe({order:$.order})}>${$.title}</a>`:l`<span>${$.title}</span>`}
		</th>
	`);return l`<table aria-label=${e}>
		<thead>
			<tr>${p}</tr>
		</thead>
		<tbody ref=${a}>
			${f.map($=>l`<tr key=${o($)}>
				${r.map(m=>l`<td class=${m.style}>${m.cell($)}</td>`)}
			</tr>`)}
		</tbody>
	</table>`}var et=50;function sn(e){return/^\d{1,9}$/.test(e.from??"")?Number(e.from):0}function rn({from:e,total:t,param:n="from"}){if(t<=et&&e===0)return null;let o=Math.min(e+et,t);return l`<footer>
		<span>${C(Math.min(e+1,o))} to ${C(o)} of ${C(t)}</span>
		<div class="actions">
			${e>0&&l`
				<a class="button" href=${xe({[n]:Math.max(e-et,0)||""})}>Previous</a>
			`}
			${o<t&&l`<a class="button" href=${xe({[n]:o})}>Next</a>`}
		</div>
	</footer>`}function Sc({cancelled_at:e,finished_at:t,pending:n,failed:o}){return e?["Cancelled","warn"]:o>0&&n<=o?["Failed","bad"]:t?["Finished","good"]:["Running","accent"]}function ap({batch:{id:e,name:t,cancelled_at:n,
finished_at:o}}){let s=async()=>(await ke("POST",ae("batches",e,"cancel")),{text:"Cancelled the batch."}),r=[`Cancel the batch ${t||e}?`,"Its jobs still start, and can see that it is cancelled."];return!n&&
!o&&l`
		<${st} verb="Cancel" of="the batch ${t||e}" style="small" act=${s} ask=${r} />
	`}function Tc({params:e}){let t=W(Ve.batches?he("batches",{match:e.match,cursor:e.from}):"",Re),{batches:n,next_cursor:o}=t.data??{},s=[{title:"Batch",cell:a=>l`<div class="with-badge">
				<a class="row" href=${S("jobs",{tag:a.tag})}>${a.name||a.id}</a>
				<${de} tone=${Sc(a)[1]}>${Sc(a)[0]}<//>
			</div>`},{title:"Progress",style:"w11 medium",cell:a=>l`<progress aria-label="Progress" max="100" value=${a.progress}></progress>`},{title:"Completed",style:"number w8",cell:a=>`${C(a.total-a.pending)}\
 of ${C(a.total)}`},{title:"Failed",style:"number w5",cell:a=>l`<${Fn} n=${a.failed} tone="bad" label="failed"
				href=${S("jobs",{state:"failed",tag:a.tag})} />`},{title:"Created",style:"number w8 small muted",cell:a=>l`<${me} at=${a.created_at} />`},Ze()&&{title:"Actions",style:"buttons w7 small",cell:a=>l`<${ap} batch=${a} />`}];
if(!Ve.batches)return l`<${ce} title="Batches" />
			<${q}>
				<${ne} title="Batches belong to Laravel">
					They show at <code>/pogod</code> of an application that has the table <code>job_batches</code>.
				<//>
			<//>`;let r=e.match?"No batch has such a name":"No batches yet";return l`<${ce} title="Batches"><${vt} label="Find a batch" value=${e.match} /><//>
		<${q}>
			${!n&&l`<${se} of=${t} />`}
			${n?.length===0&&l`<${ne} title=${r}>
				Dispatch one with <code>Bus::batch()</code>, and watch its progress here.
			<//>`}
			${!!n?.length&&l`
				<${Ne} label="Batches" columns=${s} rows=${n}
					id=${a=>a.id} />
			`}
			${(o||e.from)&&l`<footer>
				<span></span>
				<div class="actions">
					${e.from&&l`<a class="button" href=${xe({from:""})}>Newest</a>`}
					${o&&l`<a class="button" href=${xe({from:o})}>Older</a>`}
				</div>
			</footer>`}
		<//>`}var ip=[{title:"Channel",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Kind",style:"w7 small muted",cell:({kind:e})=>e},{title:"Users",style:"number w6 small",cell:({users:e})=>e===null?l`<span class="faint">${fe}</span>`:
C(e)},{title:"Subscribers",style:"number w7",cell:({subscribers:e})=>C(e)}];function Mc({params:e}){let t=W("apps",Re),n=t.data?.apps??[],o=n.find(({id:p})=>p===e.app)??n.at(0),s=W(o?he(ae("apps",o.id,
"channels"),{match:e.match,limit:100}):"",Re),{channels:r,total:a=0,unanswered:i=[]}=s.data??{},c=e.match?"No channel has such a name":"No channel has a subscriber",f=o&&l`
		<${q} title=${o.id} aside="${J(o.connections,"connection")} · ${J(o.channels,"channel")}">
			${!r&&l`<${se} of=${s} />`}
			${r?.length===0&&l`<${ne} title=${c}>
				A channel shows here while a browser is subscribed to it.
			<//>`}
			${!!r?.length&&l`
				<${Ne} label="Channels" columns=${ip} rows=${r}
					id=${p=>p.name} />
				${a>r.length&&l`<footer>
					The largest ${r.length} of ${C(a)}. Find others by their name.
				</footer>`}
			`}
		<//>
	`;return l`<${ce} title="Channels">
			${o&&l`<${vt} label="Find a channel" value=${e.match} />`}
			${n.length>1&&l`
				<${Yn} label="App" param="app" value=${o?.id} options=${n.map(({id:p})=>[p,p])} />
			`}
		<//>
		${!t.data&&l`<${se} of=${t} />`}
		${t.data&&!o&&l`<${q}>
			<${ne} title="No WebSocket app">
				Add a <code>[[websocket.app]]</code> to pogod.toml and restart the node.
				Browsers can then connect with any Pusher client.
			<//>
		<//>`}
		${i.length>0&&l`<${X} tone="warn">
			The sockets of ${i.join(", ")} are not counted.
		<//>`}
		${f}`}var yo=e=>e.name||e.id;function ts(){let{data:e}=W("nodes",ot*4);return t=>e?.nodes.find(n=>n.id===t)?.name||t}function Oc(){let e=W("nodes",Se),t=e.data?.nodes;return l`<${ce} title="Cluster" />
		${t?l`
			<${cp} nodes=${t} />
			<div class="nodes">${t.map(n=>l`<${fp} key=${n.id} node=${n} />`)}</div>
		`:l`<${se} of=${e} />`}`}function cp({nodes:e}){let t=e.filter(a=>a.voter),n=e.filter(a=>!a.up).map(yo),o=t.filter(a=>a.up).length-(Math.floor(t.length/2)+1);if(e.length===1)return l`<${X} tone="calm">
			<b>One node.</b> With three, any one may fail. <code>pogod cluster init</code> is the first step.
		<//>`;let s=n.length?`${n.join(", ")} ${n.length>1?"are":"is"} down.`:`All ${e.length} nodes are up.`;if(o<0||!e.some(a=>a.leader))return l`<${X} tone="bad">
			<b>${s}</b> There is no leader, and nothing can change until most voting nodes reach each other.
		<//>`;let r=o?`${J(o,n.length?"more voting node":"voting node")} may fail.`:"It stops if a further voting node fails.";return l`<${X} tone=${n.length?"warn":"good"}>
		<b>${s}</b> ${n.length>0&&"The cluster goes on. "}${r}
	<//>`}var ta=(e,t)=>l`<span class=${e?"bad":""}>${t}</span>`;function up(e){return e===null?fe:ta(Math.abs(e)>=1e3,Math.abs(e)<1?"in step":`${we(Math.abs(e)/1e3)} ${e>0?"ahead":"behind"}`)}function fp({
node:e}){let{report:t,up:n}=e,o=e.leader?"Leader":e.voter?"Follower":"No vote",s=l`<${de} tone=${n?e.leader?"accent":"calm":"bad"}>${n?o:"Down"}<//>`,r=t?.storage,a=[["Last heard",!n&&l`<${me} at=${e.
last_heard_at} />`],["Lag",e.lag?J(e.lag,"entry","entries"):"none"],["Clock",n&&up(e.clock_offset_ms)],["Round trip",n&&!e.self&&we(e.round_trip_ms/1e3)],["Free disk",r&&ta(r.low_space,Ut(r.disk_free_bytes))],
["Data and log",r&&`${Ut(r.file_bytes)} and ${Ut(r.log_bytes)}`],["A sync takes",r&&ta(r.slow,r.sync_median_ms?we(r.sync_median_ms/1e3):fe)],["WebSockets",t?.hub&&C(t.hub.connections)],["Up for",t&&Tt(
t.started_at)],["Version",t?.version],["Address",e.address],["Id",l`<code>${e.id}</code>`]];return l`<${q} title=${l`${yo(e)} ${s}`} aside=${e.self&&"shows this page"}>
		${t?.notes.map(i=>l`<${X} tone="warn">${$e(i)}<//>`)}
		${n&&e.error&&l`<${X} tone="warn">${$e(e.error)}<//>`}
		<${Jt} rows=${a} />
	<//>`}function Pc(e){if(!/^(?:[aOCE]:\d+:["{]|s:\d+:")/.test(e))return;let t=new na(e);try{let n=t.value(0);return t.atEnd()?n:void 0}catch(n){if(n instanceof SyntaxError)return;throw n}}var dp=new TextDecoder(
"utf-8",{ignoreBOM:!0}),na=class{#t;#e=0;constructor(t){this.#t=new TextEncoder().encode(t)}atEnd(){return this.#e===this.#t.length}value(t){let n=this.#r(2);if(t>64)throw new SyntaxError("too deep");
switch(n){case"N;":return{kind:"literal",text:"null"};case"b:":return{kind:"literal",text:String(this.#o(";")==="1")};case"i:":case"d:":return{kind:"literal",text:this.#o(";")};case"r:":case"R:":return{
kind:"literal",text:`the same as value ${this.#o(";")}`};case"s:":return{kind:"string",text:this.#n('"','";')};case"E:":return{kind:"literal",text:this.#n('"','";').replace(":","::")};case"a:":{let o=this.#l(
t);return{kind:o.every(([s],r)=>s===String(r))?"list":"object",text:"",members:o}}case"O:":return{kind:"object",text:this.#n('"','":'),members:this.#l(t)};case"C:":return{kind:"object",text:this.#n('"',
'":'),members:[["data",{kind:"string",text:this.#n("{","}")}]]}}throw new SyntaxError("an unknown type")}#l(t){let n=this.#a();this.#s("{");let o=[];for(;o.length<n;){let s=this.value(t+1).text;o.push(
[s.startsWith("\0")?s.slice(s.lastIndexOf("\0")+1):s,this.value(t+1)])}return this.#s("}"),o}#n(t,n){let o=this.#a();this.#s(t);let s=this.#r(o);return this.#s(n),s}#a(){let t=this.#o(":");if(!/^\d{1,9}$/.
test(t))throw new SyntaxError("no length");return Number(t)}#o(t){let n=this.#r(this.#t.indexOf(t.charCodeAt(0),this.#e)-this.#e);return this.#e++,n}#s(t){if(this.#r(t.length)!==t)throw new SyntaxError(
`no ${t}`)}#r(t){if(t<0||this.#e+t>this.#t.length)throw new SyntaxError("cut off");return dp.decode(this.#t.subarray(this.#e,this.#e+=t))}};var Cc="passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd|otp|pin|cv[cv])(?![a-z])|secret|token|credential|authorization|cookie|signature|(?:api|access|private)[-_ ]?key|card[-_ ]?number",mp=new RegExp(Cc,
"i"),pp=new RegExp(`(?:${Cc})[\\w-]{0,32}\\\\*["']?\\s?[=:;]|\\bBearer (?=\\S{16})|://[^/:@\\s]{0,128}:(?=[^/@\\s]{1,256}@)`,"i"),Mr="\u2022\u2022\u2022\u2022\u2022\u2022",Fs=e=>mp.test(e);function Or(e){
let t=pp.exec(e);return t?e.slice(0,t.index+t[0].length)+Mr:e}function Ds(e){return Nc(e)??Pc(e)??{kind:"string",text:e}}function Ec(e){return Nc(`[${e}]`)?.members?.[0]?.[1]??{kind:"string",text:e}}function ko(e){
return e.kind==="string"?Ds(e.text):e}function Nc(e){if(!/^\s*[[{]/.test(e))return;function t(n,o,s){return typeof o=="string"?{kind:"string",text:o}:typeof o!="object"||o===null?{kind:"literal",text:s?.
source??String(o)}:{kind:Array.isArray(o)?"list":"object",text:"",members:Object.entries(o)}}try{return JSON.parse(e,t)}catch{return}}function vo(e,t){return e?.members?.find(([n])=>n===t)?.[1]}var Ac=/^\{"uuid":.{0,1000}?,"maxTries":(\d+),/;
function Rc({payload:e,attempts:t,max_attempts:n=0}){let o=Ac.exec(e)?.[1];return n===Number(o)+1&&t<n?n-1:n}var sa=e=>Ac.test(e),hp=new RegExp("^(?:job|connection|queue|delay|afterCommit|middleware|c\
hain\\w+|batchId|messageGroup|deduplicator|tries|timeout|backoff)$"),Lc='{"messenger":1,';function $p(e){let t=/^"(?:php|body)":"(?:[^"\\]|\\.)*"/.exec(e.slice(Lc.length))?.[0],n=Ds(`{${t??""}}`),[o,s]=[
vo(n,"php"),vo(n,"body")];return(o?vo(ko(o),"message"):s&&ko(s))??{kind:"string",text:""}}function Pr(e){let t=e.startsWith(Lc)?$p(e):Ds(e);if(!t.members)return Or(t.text.slice(0,400)).slice(0,200);let n=vo(
vo(t,"data"),"command"),s=(n?(ko(n).members??[]).filter(([r])=>!hp.test(r)):t.members).filter(([,r])=>r.text!=="null");return Fc(s,0).slice(0,200)}function Fc(e,t){return e.slice(0,8).map(([o,s])=>Fs(
o)?`${o}: ${Mr}`:/^\d+$/.test(o)?oa(ko(s),t):`${o}: ${oa(ko(s),t)}`).join(", ")+(e.length>8?", \u2026":"")}function oa(e,t){let n=a=>a.slice(a.lastIndexOf("\\")+1);if(!e.members)return Or(e.text.slice(
0,400)).slice(0,80);let[o,s]=[vo(e,"class"),vo(e,"id")];if(e.text.endsWith("\\ModelIdentifier")&&o&&s)return`${n(o.text)} ${oa(s,t)}`;if(e.text)return n(e.text);let r=t<2?Fc(e.members,t+1):"\u2026";return e.
kind==="list"?`[${r}]`:`{${r}}`}function Dc(e){let t=Rc(e),n=t&&!sa(e.payload)?e.uncounted_attempts??0:0;return{spent:e.attempts-n,most:t,uncounted:n}}function Cr(e){let{spent:t,most:n,uncounted:o}=Dc(e);return n?o?`${t} of ${n}, an\
d ${o} that ${o===1?"does":"do"} not count`:`${t} of ${n}`:`${t}`}function qc(e){let{spent:t,most:n,uncounted:o}=Dc(e);return n?o?`${t}/${n} +${o}`:`${t}/${n}`:`${t}`}function jc({payload:e,backoff:t,
max_attempts:n}){let o=t??[];return sa(e)&&o.length+1===n&&o.at(-1)===0?o.slice(0,-1):o}function Ic({ended_at:e},t){let n=t.find(o=>o.started_at===e);return n?n.kind==="sleep"?"Went to sleep":"Began t\
o wait":"Postponed"}function Wc({ended_at:e},t){return t.findLast(n=>n.kind==="step"&&!!n.ended_at&&I(n.ended_at)<=I(e))}var gp=10*365*86400;function Er({awaits:e,due_at:t,pushed_at:n}){return e?.kind==="signal"&&!!t&&I(t)-I(n)>=gp}function ra(e){return e.filter(t=>t.ended_at&&(t.kind!=="signal"||t.timed_out))}function Bc(e){
let n=e.slice(0,5).map(({name:o})=>`\u201C${o}\u201D`);return e.length>5&&n.push(`${C(e.length-5)} more`),new Intl.ListFormat("en-GB").format(n)}var qs=e=>e.ended_at??e.started_at??"";function Hc(e,t){
let n=Array.from({length:t.length+1},()=>[]);for(let o of[...e].sort((s,r)=>I(qs(s))-I(qs(r)))){let s=I(qs(o)),r=t.findIndex(a=>o.ended_at?a>=s:a>s);n[r<0?t.length:r].push(o)}return n}function It({title:e,at:t,tone:n="calm",children:o}){return l`<li class="event-${n}">
		<header>
			<h3>${e}</h3>
			${t&&l`<span class="muted">${Ee(I(t))} · <${me} at=${t} /></span>`}
		</header>
		${o}
	</li>`}function Nr({origin:e}){if(!e)return null;let{kind:t,name:n}=e;return t==="job"?l`by the job <a href=${ft(e)}>${n?l`<${Pt} name=${n} />`:e.id}</a>`:t==="schedule"?l`by the schedule <a href=${S(
"schedule",{name:n})}>${n}</a>`:t==="api"&&!n?"through the API":l`${t==="api"?"through the API, by":`by the ${t}`} <code>${n}</code>`}var ns=(e="")=>/^remote\/(.+)$/s.exec(e)?.[1],os=(e="")=>e.startsWith("offer/"),js="A remote worker hears of it only at its next touch or step, and may finish its job first.";function Ar({job:{queue:e,
id:t},worker:n,inRow:o}){let s=async()=>(await ke("POST",ae("queues",e,"jobs",t,"free"),{worker:n}),{text:"Freed the job."}),r=l`Do this only if <b><bdi>${n}</bdi></b> has vanished. The attempt ends, and another
		worker can take the job. A worker that still lives is not stopped, so the job may run twice. Laravel counts
		the try, so it fails a job that has no try left.`;return l`<${st} verb="Free job" of=${o?t:void 0} style=${o?"small":""} act=${s}
		ask=${[`Free job ${t}?`,r,"Cancel"]} />`}var zc=100,bp=600;function ss({value:e,depth:t=0}){let[n,o]=G(zc),{members:s}=e;if(!s)return l`<${Vc} value=${e} />`;let r=t<4&&s.length<=24,a=e.text.endsWith("\\Messenger\\Envelope")?"stamps":void 0,
i=()=>o(n+10*zc);return l`<ul>
		${s.slice(0,n).map(([c,f])=>l`
			<${_p} name=${c} value=${f} depth=${t} open=${r&&c!==a} />
		`)}
		${s.length>n&&l`<li>
			<button class="link" onClick=${i}>${C(s.length-n)} more</button>
		</li>`}
		${s.length===0&&l`<li class="muted">empty</li>`}
	</ul>`}function _p({name:e,value:t,depth:n,open:o}){let s=wt(()=>ko(t),[t]),[r,a]=G(o&&(n<2||(s.members?.length??0)<=8)),[i,c]=G(!1),f=l`<bdi class="name">${e}</bdi>`;if(Fs(e)&&!i&&s.text!=="null")return l`<li>
			${f} ${Mr} <button class="link" aria-label="Show ${e}" onClick=${()=>c(!0)}>Show</button>
		</li>`;if(!s.members)return l`<li>${f} <${Vc} value=${s} revealed=${i} /></li>`;let p=J(s.members.length,s.kind==="list"?"item":"key");return s.members.length===0?l`<li>${f} <span class="muted">${s.
text||"empty"}</span></li>`:l`<li>
		<details open=${r} onToggle=${m=>a(m.currentTarget.open)}>
			<summary>${f} <span class="muted">${s.text||p}</span></summary>
			${r&&l`<${ss} value=${s} depth=${n+1} />`}
		</details>
	</li>`}function Vc({value:{kind:e,text:t},revealed:n=!1}){let[o,s]=G(!1),r=t.slice(0,bp),a=o?t:n?r:Or(r);return l`<bdi class=${e}>${a||'""'}</bdi>
		${a!==t&&l`${" "}<button class="link" onClick=${()=>s(!0)}>Show all</button>`}`}var Uc=new Map([["pause",{label:"Paused",cause:"the end of the pause"}],["hold",{label:"Held",cause:"the end of the queue's hold"}],["concurrency",{label:"Concurrency",cause:"the queue's concurrency l\
imit"}],["rate",{label:"Rate",cause:"the queue's rate limit"}],["group_hold",{label:"Group held",cause:"the end of the group's hold"}],["group_concurrency",{label:"Group concurrency",cause:"the group'\
s concurrency limit"}],["group_rate",{label:"Group rate",cause:"the group's rate limit"}]]),Is=e=>Uc.get(e)?.label??e,Rr=e=>/concurrency|rate/.test(e)?`${Is(e)} limit`:Is(e),Zn=e=>Uc.get(e)?.cause??(e||
"a free process");function Xn({label:e,of:t,style:n,...o}){return Ze()?l`<button class=${n} aria-label="${e} ${t}" onClick=${()=>_o(r=>l`<${wp} ...${o} close=${r} />`)}>${e}</button>`:null}function wp({title:e,verb:t,act:n,
children:o,close:s}){let[r,a]=G(!1),[i,c]=G("");async function f(p){if(p.preventDefault(),r)return;let $=p.target,m=Object.fromEntries([...new FormData($)].map(([b,y])=>[b,String(y).trim()]));a(!0);try{
let b=await n(m);Yl(typeof b=="string"?{text:b}:b),$.isConnected&&s()}catch(b){let y=$e(lt(b).message);$.isConnected?c(y):Yl({text:y,bad:!0})}a(!1),Yo()}return l`<form onSubmit=${f}>
		<h2 id="question">${e}</h2>
		${o}
		${i&&l`<div role="alert"><${X} tone="bad">${i}<//></div>`}
		<div class="actions">
			<button type="button" onClick=${s}>Cancel</button>
			<button class="primary" aria-disabled=${r}>${t}</button>
		</div>
	</form>`}function Dn({label:e,children:t}){return l`<label class="field"><span>${e}</span>${t}</label>`}var yp=[60,300,900,3600,4*3600,12*3600,86400,7*86400];function Ws(){let[e,t]=G("900");return l`<${Dn} label="How long">
		<select name="for" value=${e} onChange=${o=>t(o.currentTarget.value)}>
			${yp.map(o=>l`<option value=${o}>${Xe(o)}</option>`)}
		</select>
	<//>`}function Gc({state:e,stopping:t,step_count:n}){return n!==void 0&&e!=="completed"&&!t}function la({job:{id:e,queue:t,awaits:n},label:o,style:s}){let r=n?.kind==="signal"?n.name:"";async function a({name:i,
value:c}){let f=i===r.replace(/[\r\n]/g,"").trim()?r:i,p=await ke("POST",ae("queues",t,"signals"),vp(e,f,c));return p.duplicate?`The job has the signal \u201C${f}\u201D already, and keeps its first value.`:
p.woken?`The signal \u201C${f}\u201D has woken the job.`:`The job does not wait for \u201C${f}\u201D now. It keeps the signal until it does.`}return l`<${Xn} label=${o} of="to job ${e}" style=${s} title="Signal job ${e}"
			verb="Send" act=${a}>
		<${Dn} label="Name">
			<input name="name" required defaultValue=${r} autocomplete="off" autocapitalize="off" />
		<//>
		<${Dn} label="Value as JSON (optional)">
			<textarea name="value" rows="3" placeholder="true" spellcheck=${!1} autocapitalize="off"></textarea>
		<//>
		<p class="muted">The first signal of a name counts. It cannot be taken back.</p>
	<//>`}function vp(e,t,n){let o=n||"true";try{JSON.parse(o)}catch{throw new Nn(400,'The value is not JSON. Write it like 42, "a text" or {"by": "post"}.')}return`{"job":${JSON.stringify(e)},"name":${JSON.
stringify(t)},"value":${o}}`}function aa({steps:e,step_count:t=0}){return(e?ra(e).length:t)>0}function Jc({job:{id:e,steps:t},retry:n,style:o}){let s=t?l`<bdi>${Bc(ra(t))}</bdi>`:"all that it has fini\
shed";return l`<${Xn} label="Retry…" of="job ${e}" style=${o} title="Retry job ${e}?" verb="Retry"
			act=${r=>n(r.route)}>
		<div class="options" role="radiogroup" aria-label="Where it begins">
			<label class="option">
				<input type="radio" name="route" value="retry" defaultChecked />
				<b>From the failed step</b>
				<span class="muted">It skips ${s}. The step that failed runs again, and then the rest.</span>
			</label>
			<label class="option">
				<input type="radio" name="route" value="restart" />
				<b>From the start</b>
				<span class="muted">
					It repeats ${s}. Jobs that a step has pushed are pushed again. Only signals are kept.
				</span>
			</label>
		</div>
	<//>`}function Qc({kind:e,name:t}){return e==="sleep"?["End the sleep now?",`The sleep \u201C${t}\u201D ends, and the job goes on.`,"Cancel"]:["Time the wait out now?",`The wait for \u201C${t}\u201D times\
 out. The job goes on without that signal, and refuses it if it comes.`,"Cancel"]}var kp={ready:"calm",delayed:"calm",reserved:"accent",failed:"bad",completed:"good"};function Lr({job:{state:e,stopping:t,stopped:n,worker:o}}){return t||n?l`<${de} tone="warn">${n?"Stopped":"Stopping"}<//>`:
os(o)?l`<${de} tone="calm">Offered<//>`:l`<${de} tone=${kp[e]}>${Ln[e]}<//>`}function Kc({job:e,onGone:t}){let{id:n,queue:o,stopped:s}=e,r=async()=>(t(ft(await ke("POST",ae("queues",o,"jobs",n,"rerun")))),
{text:"It runs again, as a new job."}),a=s?"It starts from the beginning, and repeats what it did before it was stopped.":"It is completed, and will do all its work a second time. It also counts again\
 for a batch or a chain.",i=aa(e)?" All its steps run again, and push their jobs again. It keeps its signals.":"";return l`<${st} verb="Run again" act=${r} ask=${[`Run job ${n} again?`,a+i,"Cancel"]} />`}
function Fr({job:e,inRow:t,onGone:n}){let{id:o,queue:s,state:r,stopping:a,awaits:i}=e,c=r==="reserved"&&ns(e.worker),f=async(M="retry")=>{let V=await ke("POST",ae("queues",s,"failed",o,M));return n?.(
ft(V)),{text:"Retried as a new job.",href:n?void 0:ft(V)}},p=async()=>(await ke("POST",ae("queues",s,"jobs",o,"run")),{text:"The job is ready, and runs when a process is free."}),$=async()=>(await ke(
"DELETE",ae("queues",s,r==="failed"?"failed":"jobs",o))).stopping?{text:`The job was asked to stop.${c?` ${js}`:""}`}:(n?.(),{text:"Deleted the job."}),m=t?`job ${o}`:void 0,b=t?"small":"primary",y=r===
"reserved"?"Stop":"Delete",T=c?`It is not tried again. ${js}`:"It is interrupted, and not tried again.",O=r==="reserved"?T:"This cannot be undone.",A=aa(e)?l`<${Jc} job=${e} style=${b} retry=${f} />`:
l`<${st} verb="Retry" of=${m} style=${b} act=${f} />`,v=i?.kind==="signal",P=r==="delayed"&&!(v&&t);return l`${r==="failed"&&A}
		${v&&l`<${la} job=${e} label=${t?"Signal\u2026":"Send a signal\u2026"} style=${b} />`}
		${P&&l`<${st} verb="Run now" of=${m} style=${v?"":b} act=${p}
			ask=${i?Qc(i):void 0} />`}
		${!v&&!t&&Gc(e)&&l`<${la} job=${e} label="Send a signal…" />`}
		${c&&!t&&l`<${Ar} job=${e} worker=${c} />`}
		${r!=="completed"&&!a&&l`
			<${st} verb=${y} of=${m} style=${t?"plain":""} act=${$}
					ask=${[`${y} job ${o}?`,O]}>
				${t?l`<${jt} name="delete" />`:void 0}
			<//>
		`}`}function Yc({job:{queue:e,id:t,worker:n},take:o}){if(os(n))return null;if(ns(n))return l`<${X} tone="calm">
			A remote worker has this job, so its stack and its output so far are unavailable.
		<//>`;let s=ae("queues",e,"jobs",t);return l`<div class="running">
		<${xp} path="${s}/stack" take=${o} />
		<${Op} path="${s}/output" />
	</div>`}function xp({path:e,take:t}){let[n,o]=G(Number(t)),[s,r]=G({request:0});Ot(()=>{if(n===0)return;let m=new AbortController;return Sn(e,m.signal).then(b=>r({request:n,stack:b}),b=>m.signal.aborted||
r({request:n,problem:lt(b).message})),()=>m.abort()},[e,n]);let{stack:a,problem:i}=s,c=s.request!==n,f=i??a?.unavailable,$=l`<button class="small" aria-disabled=${c} onClick=${()=>c||o(n+1)}>
		${s.request===0?"Show the stack":"Look again"}
	</button>`;return l`<${q} title="Where it is now" aside=${$}>
		<div class="inside" aria-live="polite" aria-busy=${c}>
			${s.request===0&&l`<p class="muted">
				${c?"Asking its process\u2026":"Its PHP stack shows the line. The job is not disturbed."}
			</p>`}
			${f&&l`<${X} tone="warn">There is no stack: ${f}.<//>`}
			${a&&!f&&l`<${Sp} stack=${a} />`}
		</div>
		${a&&!f&&l`<${Tp} stack=${a} />`}
	<//>`}var Zc=({file:e})=>e!==""&&!e.includes("/vendor/");function Sp({stack:{frames:e,at:t,approximate:n}}){let o=e.find(Zc)??e.find(({file:r})=>r),s=o&&l`${o===e[0]?" at ":", called from "}
		<b><bdi>${o.file.split("/").at(-1)}</bdi>, line ${o.line}</b>`;return l`<p class="place">In <code>${e[0].function}</code>${s}</p>
		<p class="muted">Seen <${me} at=${t} />.${n&&" The job may be further on than this line."}</p>`}function Tp({stack:{frames:e,cut:t}}){return l`<div class="inside"><div class="frames" tabindex="0" role="group" aria-label="Stack">
		<ol>
			${e.map(n=>l`<li class=${Zc(n)?"own":""}>
				<bdi>${n.function}</bdi>
				${n.file&&l`<bdi class="muted">${n.file}:${n.line}</bdi>`}
			</li>`)}
		</ol>
		${t&&l`<p class="muted">The outer frames are left out.</p>`}
	</div></div>`}var Mp=8;function Op({path:e}){let{data:t,problem:n}=W(e,Se),o=t?.output.replace(/\x1b\[[\d;]*m/g,"").trimEnd(),s=_e(null),r=_e(!0);We(()=>{r.current&&s.current?.scrollTo(0,s.current.scrollHeight)},
[o]);let a=()=>{let{scrollHeight:c=0,scrollTop:f=0,clientHeight:p=0}=s.current??{};r.current=c-f-p<Mp},i=t?t.unavailable&&`No output can be shown: ${t.unavailable}`:n?.message;return l`<${q} title="Output so far"><div class="inside">
		${o?l`<pre ref=${s} onScroll=${a} tabindex="0" role="group"
				aria-label="Output so far">${o}</pre>`:l`<p class="muted">${i?$e(i):t&&"It has printed nothing yet."}</p>`}
	</div><//>`}var Bs=5,Pp=100,Cp=4096;function Hs({name:e}){return l`<bdi class="step-name">${e}</bdi>`}function zs({awaits:{kind:e,name:t}}){return l`${e==="sleep"?"Sleeps at":"Waits for the signal"} <${Hs} name=${t} />`}
function ia({job:e}){return!e.due_at||Er(e)?"without a time-out":l`until ${Ee(I(e.due_at))} (<${me} at=${e.due_at} />)`}function Xc({steps:e}){let[t,n]=G(!1),o=a=>a.map(i=>l`<${Ep} key="${i.kind} ${i.
name}" step=${i} />`),s=e.length>3*Bs,r=e.slice(Bs);return l`${o(e.slice(0,Bs))}
		${s&&l`<li class="fold">
			<button class="link" aria-expanded=${t} onClick=${()=>n(!t)}>
				${t?"Hide":"Show"} ${J(r.length-Bs,"more step")}
			</button>
		</li>`}
		${o(s&&!t?r.slice(-Bs):r)}`}function Ep({step:e}){let[t,n]=Np(e),o=l`<span class="muted">${t}</span> <${Hs} name=${e.name} />`;return l`<${It} title=${o} at=${qs(e)} tone="${n} step">
		<p class="muted">${Ap(e)}${e.sent_by&&l`, sent <${Nr} origin=${e.sent_by} />`}</p>
		${e.result&&e.result!=="null"&&l`<${Rp} step=${e} text=${e.result} />`}
		${e.pushed_count>0&&l`<${Lp} step=${e} />`}
	<//>`}function Np({kind:e,ended_at:t,timed_out:n}){return e==="step"?["Step","good"]:e==="sleep"?["Sleep",t?"calm":"warn"]:t&&!n?["Signal","accent"]:["No signal","warn"]}function Ap({kind:e,started_at:t,
ended_at:n,until:o,timed_out:s}){if(e==="step")return"";if(!t)return"came before any wait for it";if(!n)return"was cut off, because the job expired";let r=we(I(n)-I(t)),a=!o||I(n)<I(o)?", ended early \
by \u201CRun now\u201D":"";return e==="sleep"?`slept for ${r}${a}`:s?`timed out after ${r}${a}`:`came after a wait of ${r}`}function Rp({step:{kind:e,name:t},text:n}){let[o,s]=G(!1),r=e==="signal"?"Va\
lue":"Result",a=n.length>Cp||Fs(t),i=wt(()=>a&&!o?void 0:Ec(n),[n,a&&!o]),c=wt(()=>a||!i?.members?Ut(new Blob([n]).size):Pr(n)||"empty",[n,a]);return i&&!a&&!i.members&&n.length<=Pp?l`<p class="result">
			<span class="muted">${r} </span><span class="tree"><${ss} value=${i} /></span>
		</p>`:l`<details class="result" onToggle=${p=>s(p.currentTarget.open)}>
		<summary>${r} <bdi>${c}</bdi></summary>
		${o&&l`<div class="tree" tabindex="0" role="group" aria-label="${r} of ${t}">
			<${ss} value=${i} />
		</div>`}
	</details>`}function Lp({step:{pushed:e,pushed_count:t}}){return l`<p class="pushed muted">
		<span>Pushed </span>
		${e.map(n=>l`<a class="tag" href=${ft(n)}>
			<bdi>${n.queue}</bdi> <span class="muted">${n.id}</span>
			${n.duplicate&&l`<span> had the key, so no job was pushed</span>`}
		</a>`)}
		${t>e.length&&l`<span> and ${C(t-e.length)} more</span>`}
	</p>`}var Fp=65536,Dp=262144,qp=256;function eu({payload:e,state:t,steps:n=[]}){return e.length>Fp?ot*4:n.reduce((s,r)=>s+qp+(r.result?.length??0),0)<=Dp?Se:t==="ready"||t==="reserved"?Re:ot}function tu({params:{
queue:e="",id:t="",stack:n}}){let[o,s]=G(Se),r=W(ae("queues",e,"jobs",t),o),a=ts(),{data:i,problem:c}=r,f=wt(()=>new Blob([i?.payload??""]).size,[i?.payload]);if(i&&eu(i)!==o&&s(eu(i)),!i||c?.status===
404){let O=l`<${q}>
			<${ne} title="This job is no longer here">
				It was deleted, or completed and not kept.
				See <a href=${S("jobs",{queue:e})}>the other jobs of ${e}</a>.
			<//>
		<//>`;return l`<${ce} title="Job ${t}" above=${["Jobs",S("jobs")]} />
			${c?.status===404?O:l`<${se} of=${r} />`}`}let p=S("jobs",{queue:e,state:i.state}),$=[i.stopped?`Jobs of ${e}`:`${Ln[i.state]} in ${e}`,p],m=l`<${Lr} job=${i} />`,b=f>=i.payload_bytes,y=location.hash,
T=O=>{location.hash===y&&bo(O??p)};return l`<${ce} title=${i.name||`Job ${i.id}`} above=${$} badge=${m}>
			<${Fr} job=${i} onGone=${T} />
			${i.state==="completed"&&b&&l`<${Kc} job=${i} onGone=${T} />`}
		<//>
		${i.id!==t&&l`<${X} tone="calm">
			Job <code>${t}</code> was retried. This is its newest job, <code>${i.id}</code>.
		<//>`}
		${i.dead_letter&&l`<${X} tone="calm">
			pogod has pushed this job to report a failed job. Its payload says which one.
		<//>`}
		${i.awaits&&l`<${X} tone="calm"><${zs} awaits=${i.awaits} /> <${ia} job=${i} />.<//>`}
		${i.state==="reserved"&&l`
			<${Yc} key="${i.id} ${i.reserved_at}" job=${i} take=${!!n} />
		`}
		<div class="job">
			<${q} title="Time line"><${Hp} job=${i} nameOf=${a} /><//>
			<div class="stack">
				<${q} title="Details"><${jp} job=${i} /><//>
				<${Ip} job=${i} kept=${f} />
			</div>
		</div>`}function jp({job:e}){return l`<${Jt} rows=${[["Id",l`<code>${e.id}</code>`],["Retry of",e.original_id!==e.id&&l`<code>${e.original_id}</code>`],["Payload",e.payload_corrected&&"corrected by \
an admin"],["Name",e.name&&l`<a href=${S("name",{name:e.name})}><${Pt} name=${e.name} /></a>`],["Queue",l`<a href=${S("queue",{name:e.queue})}>${e.queue}</a>`],["Group",e.group&&l`
			<a href=${S("jobs",{queue:e.queue,group:e.group})}><bdi>${e.group}</bdi></a>
		`],["Tags",e.tags.length>0&&l`<div class="tags"><${yc} tags=${e.tags} /></div>`],["Priority",e.priority],[e.original_id===e.id?"Attempts":"Attempts of this retry",Cr(e)],["At most once",e.at_most_once&&
"yes"],["Time-out",e.timeout&&we(e.timeout)],["Back-off",jc(e).map(we).join(", ")],["Expires",e.expires_at&&l`<${me} at=${e.expires_at} />`],["Unique key",e.unique_key]]} />`}function Ip({job:{payload:e,
payload_bytes:t},kept:n}){let[o,s]=G(!1),r=wt(()=>Ds(e),[e]),a=l`${n<t?`the first ${Ut(n)} of ${Ut(t)}`:Ut(t)}
		<button class="link" onClick=${()=>s(!o)}>${o?"Show as a tree":"Show as text"}</button>`;return l`<${q} title="Payload" aside=${a}>
		${n<t&&l`<${X} tone="calm">The rest was not kept, so this job cannot run again as it is.<//>`}
		${o?l`<${Xo} label="Payload">${e}<//>`:l`<div class="tree"><${ss} value=${r} /></div>`}
	<//>`}var Wp=new Map([["acked",["was acked","good"]],["failed",["failed","bad"]],["error",["threw an error","bad"]],["timed_out",["timed out","bad"]],["crashed",["crashed its process","bad"]],["relea\
sed",["was released","warn"]],["unsettled",["ended without an ack","warn"]],["interrupted",["was interrupted","warn"]],["stopped",["was stopped","warn"]]]),[nu,Bp]=[-1/0,1/0];function Hp({job:e,nameOf:t}){
let{trail:n=[],steps:o=[],awaits:s}=e,r={nameOf:t,steps:o},a=(p,$)=>[p.id===e.original_id?nu:I(p.pushed_at),l`<${Up} key=${p.id} job=${e} of=${p} before=${$} />`],i=[...ca(e.trail_omitted,"earlier job"),
...n.flatMap((p,$)=>[a(p,n[$-1]),...Gp(p,r)]),a(e,n.at(-1)),...zp(e,r)],c=o.filter(({kind:p,name:$})=>p!==s?.kind||$!==s.name),f=Hc(c,i.map(([p])=>p));return l`<ol class="timeline">
		${f.flatMap((p,$)=>[p[0]&&l`<${Xc} key="${p[0].kind} ${p[0].name}" steps=${p} />`,i[$]?.[1]])}
	</ol>`}function ca(e,t){return e>0?[[nu,l`<${It} title="${J(e,t)}, not kept" />`]]:[]}function zp(e,t){let{history:n,state:o,ended_at:s}=e,r=n.at(-1),a=(n[0]?.attempt??1)-1,i=!!r?.reason&&e.reason.startsWith(
r.reason.slice(0,200)),c=ca(a,"earlier attempt");for(let[f,p]of n.entries()){let $=n[f-1]?.ended_at??(a?void 0:e.pushed_at),m=p===r?{...p,reason:i?e.reason:p.reason,output:e.output||p.output}:p;c.push(
[I(p.ended_at),l`
			<${su} key="${e.id} ${f}" ...${t} open=${p===r} after=${$} attempt=${m} />
		`])}return o==="failed"&&s&&c.push([I(s),l`<${It} title="The job failed" at=${s} tone="bad">
			${!i&&l`<${xo} text=${e.reason} open />`}
		<//>`]),[...c,[Bp,l`<${Vp} job=${e} nameOf=${t.nameOf} />`]]}function Vp({job:e,nameOf:t}){let{state:n,awaits:o}=e;if(o){let s=e.steps?.find(({kind:a,name:i})=>a===o.kind&&i===o.name)?.started_at,r=l`<span class="muted"><${zs} awaits=${o} /></span>`;
return l`<${It} title=${r} at=${s} tone="accent">
			<p class="muted"><${ia} job=${e} /></p>
		<//>`}return n==="ready"?l`<${It} title="Waits for ${Zn(e.waits_for)}" tone="accent" />`:n==="delayed"?l`<${It} title="Due" at=${e.due_at} tone="accent" />`:os(e.worker)?l`<${It} title="Offered to a remote worker" tone="accent" />`:
n==="reserved"&&l`
		<${It} title="Attempt ${e.attempts} is running" at=${e.reserved_at} tone="accent">
			<p class="muted">
				for ${Tt(e.reserved_at??e.pushed_at)}, in ${ou(e.worker,e.reserved_by,t)}
			</p>
			${e.lease_ends_at&&l`<p class="muted">It times out <${me} at=${e.lease_ends_at} />.</p>`}
		<//>
	`}function ou(e,t,n){let o=ns(e);return o?l`the remote worker <bdi>${o}</bdi>`:`${e} on ${n(t)}`}function Up({job:e,of:{id:t,pushed_at:n},before:o}){let s=l`as job <code>${t}</code> `;if(t===e.original_id)
return l`<${It} title="Pushed" at=${n}>
			<p class="muted">${t!==e.id&&s}<${Nr} origin=${e.origin} /></p>
		<//>`;let r=!o||o.outcome==="failed"?"Retried":"Run again";return l`<${It} title=${o?.corrected?`${r} with a corrected payload`:r} at=${n} tone="accent">
		<p class="muted">${s}</p>
	<//>`}function Gp(e,t){let{history:n,reason:o}=e,s=n[0]?n[0].attempt-1:e.attempts,r=n.at(-1)?.reason.startsWith(o),a=ca(s,"attempt");for(let[i,c]of n.entries())a.push([I(c.ended_at),l`
			<${su} key="${e.id} ${i}" ...${t} open=${!1} attempt=${c}
				after=${n[i-1]?.ended_at??(s?void 0:e.pushed_at)} />
		`]);return e.outcome==="failed"&&a.push([I(e.ended_at),l`<${It} title="The job failed" at=${e.ended_at} tone="bad">
			${!r&&l`<${xo} text=${o} />`}
		<//>`]),a}function su({attempt:e,after:t,open:n,nameOf:o,steps:s}){let r=e.outcome==="released"?mc(e.output):void 0,{reason:a,output:i}=r?.reason?r:e,[c,f]=Wp.get(r?.reason?"error":e.outcome)??[e.outcome,
"calm"],p=we(I(e.ended_at)-I(e.started_at)),$=e.outcome==="postponed"&&", and spent no attempt",m=$?Ic(e,s):`Attempt ${e.attempt} ${c}`,b=t&&!s.some(y=>y.started_at)?I(e.started_at)-I(t):0;return l`<${It} title=${m} at=${s.
length?e.ended_at:e.started_at} tone=${f}>
		<p class="muted">
			${b>=1&&`began ${Xe(b)} later, `}ran ${p} in ${ou(e.worker,e.node,o)}${$}
		</p>
		${!$&&e.outcome!=="acked"&&l`<${Jp} attempt=${e} steps=${s} />`}
		<${xo} text=${a} open=${n} />
		<${Vs} text=${i} open=${n} />
	<//>`}function Jp({attempt:e,steps:t}){if(e.failed_step)return l`<p>The step <${Hs} name=${e.failed_step} /> has thrown.</p>`;let n=Wc(e,t);return n&&l`<p class="muted">The last finished step was <${Hs} name=${n.
name} />.</p>`}function xo({text:e,open:t}){let[n,...o]=e.replace(/^Laravel: /,"").split(`
`),s=o.join(`
`).replace(/^Stack trace:\n/,"").trimEnd();return l`${n&&l`<p class="why">${n}</p>`}
		${s&&l`<details open=${t}>
			<summary>Stack trace</summary>
			<${Xo} label="Stack trace">${s}<//>
		</details>`}`}function Vs({text:e,open:t}){let n=e.replace(/\x1b\[[\d;]*m/g,"").trimEnd();return n&&l`<details open=${t}>
		<summary>Output</summary>
		<${Xo} label="Output">${n}<//>
	</details>`}function eo(e){let[t,n]=G(!1),o=W(e?he("jobs/reasons",e):"",t?300:Re);return Ot(()=>n(o.data?.complete===!1&&!o.problem),[o.data,o.problem]),o}function to({polled:e,filter:t,most:n=6}){let[o,s]=G(!1),
{reasons:r=[],complete:a=!0,other:i=0}=e.data??{},c=[{title:"Reason",cell:({key:p,label:$})=>l`<a class="row two-lines whole" title=${pn($)}
					href=${S("jobs",{state:"failed",...t,reason:p})}>
				${pn($)||"No reason was given"}
			</a>`},{title:"Latest",style:"number w8 medium muted",cell:p=>l`<${me} at=${p.newest_at} />`},{title:"Jobs",style:"number w6",cell:p=>l`<b class="bad">${C(p.count)}</b>`}],f=r.length>n&&l`<button class="link" onClick=${()=>s(
!o)}>
		${o?"Show fewer":`Show all ${J(r.length,"reason")}`}
	</button>`;return l`<${q} title="Failures by reason" aside=${a?f:"Still counting\u2026"}>
		${!e.data&&l`<${se} of=${e} />`}
		${e.data&&r.length===0&&a&&l`<${ne} title="No failed jobs">
			A job that has used up its attempts is kept here, until you retry or delete it.
		<//>`}
		${r.length>0&&l`
			<${Ne} label="Failures by reason" columns=${c} rows=${o?r:r.slice(0,n)}
				id=${p=>p.key} />
		`}
		${i>0&&l`<footer>And ${J(i,"job")} with rarer reasons.</footer>`}
	<//>`}var Qp=["reasons","messages","names","queues"],Kp=1e3,Yp=5,ru=()=>({reasons:new Map,messages:new Map,names:new Map,queues:new Map});function lu(e,t){for(let n of Qp){let o=e[n];for(let{text:s,count:r}of t[n])
(o.has(s)||o.size<Kp)&&o.set(s,(o.get(s)??0)+r)}}function au({messages:e,reasons:t}){let[n=""]=(e.size===1?e:t).keys();return pn(n)}function iu({contents:e,total:t,ofGroup:n}){let o=a=>pn(a)||"No reas\
on was given",[s,r]=n?["Messages",e.messages]:["Reasons",e.reasons];return l`<div class="contents" tabindex="0" role="group" aria-label="What these jobs are">
		<${ua} title="Queues" shares=${e.queues} total=${t} show=${String} />
		<${ua} title="Names" shares=${e.names} total=${t}
			show=${a=>a||"No name"} />
		<${ua} title=${s} shares=${r} total=${t} show=${o} />
	</div>`}function ua({title:e,shares:t,total:n,show:o}){if(t.size===0)return null;let s=[...t].sort((a,i)=>i[1]-a[1]).slice(0,Yp),r=s.reduce((a,[,i])=>a-i,n);return l`<h3>${e}</h3>
		<ul>
			${s.map(([a,i])=>l`<li><b>${C(i)}</b> <bdi>${o(a)}</bdi></li>`)}
			${r>0&&l`<li class="muted"><b>${C(r)}</b> <span>more</span></li>`}
		</ul>`}function Dr(e){return e?{failed:"Failed",completed:"Ended"}[e]??"Pushed":"Ended or pushed"}var cu=e=>/^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)$/.test(e)&&!isNaN(I(e));function uu(e){return e.trim().
toLowerCase()==="reload"?"this reload":e.trim().toLowerCase()==="previous-reload"?"the reload before this one":cu(e)?Ee(I(e)):/^\d{4}[-/]/.test(e)?/(?:Z|UTC|GMT|:\d\d\s*[+-][\d:]+)$/i.test(e)?e:`${e} \
UTC`:/^[\d.]+$/.test(e)?`${e} s ago`:`${e} ago`}var Zp=[["","Any time"],["reload","Since this reload"],["1h","1 hour"],["24h","24 hours"]];function fu({filter:e,reloadedAt:t}){let{since:n="",before:o,
state:s}=e,r=`This node last reloaded or started on ${Ee(I(t))}`,a=()=>_o(i=>l`<${Xp} filter=${e} close=${i} />`);return l`<div class="period">
		<div class="choice" role="group" aria-label="${Dr(s)} when">
			${Zp.map(([i,c])=>l`<a href=${xe({since:i,before:""})}
				title=${i==="reload"?r:void 0} aria-current=${i===n&&!o}>${c}</a>`)}
		</div>
		<button class="link" onClick=${a}>Other times…</button>
		${n==="reload"&&l`<a href=${xe({since:"previous-reload"})}>Since the reload before</a>`}
	</div>`}function fa(e=""){if(!cu(e))return"";let t=new Date(e);return new Date(t.getTime()-t.getTimezoneOffset()*6e4).toISOString().slice(0,16)}function Xp({filter:e,close:t}){function n(s){s.preventDefault();
let r=new FormData(s.target),a=i=>r.get(i)?new Date(String(r.get(i))).toISOString():"";t(),Kn(xe({since:a("since"),before:a("before")}))}let o=fa(new Date().toISOString());return l`<form onSubmit=${n}>
		<h2 id="question">${Dr(e.state)} when?</h2>
		<${Dn} label="Since">
			<input type="datetime-local" name="since" max=${o} defaultValue=${fa(e.since)} />
		<//>
		<${Dn} label="Before">
			<input type="datetime-local" name="before" max=${o} defaultValue=${fa(e.before)} />
		<//>
		<p>Times are in ${Intl.DateTimeFormat().resolvedOptions().timeZone}. An empty field sets no limit.</p>
		<div class="actions">
			<button type="button" onClick=${t}>Cancel</button>
			<button class="primary">Show jobs</button>
		</div>
	</form>`}var du={state:"State",queue:"Queue",q:"Search",id:"Id",name:"Name",name_contains:"Name contains",unnamed:"Name",tag:"Tag",group:"Group",text:"Payload contains",error:"Error contains",reason:"Reason",since:"\
since",before:"before"},mu={...Object.fromEntries(Object.keys(du).map(e=>[e,null])),state:Object.keys(Ln),unnamed:["1","true"]};function qr(e,t){return Object.entries(du).filter(([n])=>e[n]).map(([n,o])=>{
let s=e[n];if(n==="since"||n==="before")return{key:n,label:`${Dr(e.state)} ${o}`,value:uu(s)};let r=Ln[s];return{key:n,label:o,value:{state:r,unnamed:"none",reason:t||`group ${s}`}[n]??s}})}function da(e){
let t=["state","queue","name","name_contains","unnamed","reason","since","before"];return Object.keys(e).every(n=>t.includes(n))}var Us={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",effect:"Each becomes a new job in its queue. One with steps goes on from its failed step."},pu={...Us,effect:"Each becomes a new \
job in its queue. One with steps repeats them all, and pushes their jobs again.",options:{from_start:"true"}},hu={path:"jobs/run",verb:"Run",doing:"Making ready",done:"Made ready",effect:"Their delay \
ends now. That ends a sleep too, and a wait for a signal times out."},jr={path:"jobs/delete",verb:"Delete",doing:"Deleting",done:"Deleted",effect:"This cannot be undone.",danger:!0},eh={...jr,verb:"St\
op",doing:"Stopping",done:"Stopped",effect:`They are interrupted, and not tried again. ${js}`},th=new Map([["failed",[Us,jr]],["delayed",[hu,jr]],["ready",[jr]],["reserved",[eh]]]);function $u({filter:e,
reason:t}){return Ze()?th.get(e.state)?.map(n=>{let o=()=>_o(s=>l`
			<${oh} deed=${n} filter=${e} reason=${t} close=${s} />
		`);return l`<button key=${n.verb} class=${n.danger?"":"primary"} onClick=${o}>
			${n===hu?"Run all now\u2026":`${n.verb} all\u2026`}
		</button>`}):null}function nh(e){let t={matched:0,until:"",contents:ru(),share:0,done:0,skipped:0},[n,o]=G({phase:"counting",filter:e,...t}),s=_e(!1);async function r(){let c=Object.keys(e).some(p=>p!==
"queue"&&p!=="state")?1:"",f=n;try{for(let p="",$=0;p!==null&&!s.current;){let m=await Sn(he("jobs/count",{...f.filter,contents:c,cursor:p}));[p,$]=[m.next_cursor,$+m.scanned],m.contents&&lu(f.contents,
m.contents);let{since:b,before:y}=m;f={...f,filter:{...f.filter,...b&&{since:b},...y&&{before:y}},matched:f.matched+m.count,until:f.until||(m.until??""),share:$/(m.total||1)},o({...f,phase:p===null?"a\
sking":"counting"})}}catch(p){o({...f,phase:"asking",matched:0,problem:lt(p)})}}async function a(c){let f={...n,phase:"acting"},p="";try{for(;p!==null&&!s.current;){o(f);let $={...f.filter,...c.options,
until:f.until,...p&&{cursor:p}},m=await ke("POST",c.path,$);p=m.next_cursor,f={...f,done:f.done+m.count,skipped:f.skipped+(m.skipped??0)}}}catch($){let m=lt($);f={...f,done:f.done+m.count,problem:m}}o(
{...f,phase:"ended",stopped:p!==null}),Yo()}let i=()=>void(s.current=!0);return We(()=>(r(),i),[]),{progress:n,act:a,halt:i}}function oh({deed:e,filter:t,reason:n,close:o}){let[s,r]=G(e),{progress:a,act:i,
halt:c}=nh(t),{phase:f,matched:p,done:$,skipped:m,stopped:b,problem:y}=a,T=J(p,"job"),O=f==="asking"&&p>0,A={...a.filter,queue:t.queue??"all queues"},v=qr(A,au(a.contents)||n),P=_e(null);We(()=>void(f===
"acting"&&P.current?.focus()),[f]);let M={counting:"Counting\u2026",asking:p?`${s.verb} ${T}?`:y?"The jobs could not be counted":"No job matches",acting:`${s.doing} ${T}\u2026`,ended:`${s.done} ${J($,
"job")}`}[f],V=m?", or had a unique key that is taken":"",R=$<p?`The other ${J(p-$,"job")} had changed meanwhile${V}.`:"",oe={counting:`${T} so far.`,asking:p?`${s.effect} Jobs that come after this co\
unt are left alone.`:"",acting:`${J($,"job")} so far. It goes on while this stays open.`,ended:b?`It ended before all ${T} were done.`:R}[f];return l`<h2 id="question" aria-live="polite">${M}</h2>
		<${Jt} rows=${v.map(({label:Y,value:re})=>[Y,l`<bdi>${re}</bdi>`])} />
		${O&&a.contents.queues.size>0&&l`
			<${iu} contents=${a.contents} total=${p} ofGroup=${!!t.reason} />
		`}
		<p>${oe}</p>
		${O&&e===Us&&l`<label class="option">
			<input type="checkbox" checked=${s===pu}
				onChange=${()=>r(s===Us?pu:Us)} />
			<span>Retry jobs with steps from the start</span>
		</label>`}
		${f==="counting"&&l`<progress aria-label="Counted" value=${a.share}></progress>`}
		${f==="acting"&&l`<progress aria-label=${s.done} value=${($+m)/p}></progress>`}
		${y&&l`<${X} tone="bad">${$e(y.message)}<//>`}
		<div class="actions">
			<button ref=${P} onClick=${f==="acting"?c:o}>
				${f==="acting"?"Stop here":O||f==="counting"?"Cancel":"Close"}
			</button>
			${O&&l`<button class=${s.danger?"danger":"primary"} onClick=${()=>i(s)}>
				${s.verb} ${T}
			</button>`}
		</div>`}var gu=6,ma=100;function bu({queue:{queue:e,groups:t,limits:n}}){let[o,s]=G(!1),r=he(ae("queues",e,"groups"),{limit:o?ma:gu}),a=W(t>0?r:"",Re),{groups:i=[],total:c=0}=a.data??{},f=_e(!1);if(f.current||=
t>0||!!n.group_concurrency||!!n.group_rate,!f.current)return null;let p=c>gu&&l`<span>${J(c,"group")}</span>
		<button class="link" onClick=${()=>s(!o)}>
			${o?"Show fewer":c>ma?`Show ${C(ma)}`:"Show all"}
		</button>`;return l`<${q} title="Largest groups" aside=${p}>
		${t>0&&!a.data?l`<${se} of=${a} />`:i.length===0&&l`<${ne} title="No groups now">A group shows while it has jobs to run.<//>`}
		${i.length>0&&l`<${sh} queue=${e} groups=${i} />`}
	<//>`}function sh({queue:e,groups:t}){let n=[{title:"Group",cell:({group:o,held_until:s,waits_for:r})=>l`<div class="with-badge">
					<a class="row" href=${S("jobs",{queue:e,group:o})} title=${o}><bdi>${o}</bdi></a>
				</div>
				<p class=${s?"warn":"muted"}>
					${s?`Held for ${Xe(I(s)-Gt())}`:Rr(r)}
				</p>`},{title:"Ready",style:"number w6",cell:({group:o,pending:s})=>l`<${Fn} n=${s} label="ready in ${o}"
				href=${S("jobs",{queue:e,group:o,state:"ready"})} />`},{title:"Reserved",style:"number w6 small",cell:({group:o,reserved:s})=>l`<${Fn} n=${s} label="reserved in ${o}"
				href=${S("jobs",{queue:e,group:o,state:"reserved"})} />`},Ze()&&{title:"Actions",style:"buttons w7",cell:o=>l`<${pa} queue=${e} group=${o.group} held=${!!o.held_until} style="small" />`}];return l`<${Ne} label="Largest groups" columns=${n} rows=${t}
		id=${o=>o.group} />`}function pa({queue:e,group:t,held:n,style:o}){let s=async()=>(await ke("POST",ae("queues",e,"resume"),{group:t}),{text:`Resumed the group ${t}.`});return n?l`<${st} verb="Resume" of="the group ${t}" act=${s} style=${o} />`:
l`<${Xn} label="Hold…" of="the group ${t}" style=${o} verb="Hold" act=${async a=>(await ke("POST",ae("queues",e,"pause"),{group:t,for:Number(a.for)}),`The group ${t} is held for ${Xe(Number(a.for))}\
.`)}
			title=${l`Hold the group <bdi>${t}</bdi>`}>
		<p>What runs now will finish. Its other jobs wait, and spend no attempt. The rest of ${e} goes on.</p>
		<${Ws} />
	<//>`}var rh="uplot",lh="u-hz",ah="u-vt",ih="u-title",ch="u-wrap",uh="u-under",fh="u-over",dh="u-axis",Mo="u-off",mh="u-select",ph="u-cursor-x",hh="u-cursor-y",$h="u-cursor-pt",gh="u-legend",bh="u-live",_h="\
u-inline",wh="u-series",yh="u-marker",_u="u-label",vh="u-value",Js="width",Qs="height";var wu="bottom",rs="left",ha="right",Na="#000",yu=Na+"0",$a="mousemove",vu="mousedown",ga="mouseup",ku="mouseenter",xu="mouseleave",Su="dblclick",kh="resize",xh="scroll",Tu="change",zr="dppxchange",Aa="\
--",ds=typeof window<"u",va=ds?document:null,as=ds?window:null,Sh=ds?navigator:null,Pe,Ir;function ka(){let e=devicePixelRatio;Pe!=e&&(Pe=e,Ir&&Sa(Tu,Ir,ka),Ir=matchMedia(`(min-resolution: ${Pe-.001}d\
ppx) and (max-resolution: ${Pe+.001}dppx)`),Oo(Tu,Ir,ka),as.dispatchEvent(new CustomEvent(zr)))}function Qt(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function xa(e,t){let n=e.classList;
n.contains(t)&&n.remove(t)}function Ue(e,t,n){e.style[t]=n+"px"}function hn(e,t,n,o){let s=va.createElement(e);return t!=null&&Qt(s,t),n?.insertBefore(s,o),s}function ln(e,t){return hn("div",e,t)}var Mu=new WeakMap;
function Tn(e,t,n,o,s){let r="translate("+t+"px,"+n+"px)",a=Mu.get(e);r!=a&&(e.style.transform=r,Mu.set(e,r),t<0||n<0||t>o||n>s?Qt(e,Mo):xa(e,Mo))}var Ou=new WeakMap;function Pu(e,t,n){let o=t+n,s=Ou.
get(e);o!=s&&(Ou.set(e,o),e.style.background=t,e.style.borderColor=n)}var Cu=new WeakMap;function Eu(e,t,n,o){let s=t+""+n,r=Cu.get(e);s!=r&&(Cu.set(e,s),e.style.height=n+"px",e.style.width=t+"px",e.style.
marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var Ra={passive:!0},Th={...Ra,capture:!0};function Oo(e,t,n,o){t.addEventListener(e,n,o?Th:Ra)}function Sa(e,t,n,o){t.removeEventListener(e,n,
Ra)}ds&&ka();function $n(e,t,n,o){let s;n=n||0,o=o||t.length-1;let r=o<=2147483647;for(;o-n>1;)s=r?n+o>>1:Kt((n+o)/2),t[s]<e?n=s:o=s;return e-t[n]<=t[o]-e?n:o}function rf(e){return(n,o,s)=>{let r=-1,a=-1;
for(let i=o;i<=s;i++)if(e(n[i])){r=i;break}for(let i=s;i>=o;i--)if(e(n[i])){a=i;break}return[r,a]}}var lf=e=>e!=null,af=e=>e!=null&&e>0,Gr=rf(lf),Mh=rf(af);function Oh(e,t,n,o=0,s=!1){let r=s?Mh:Gr,a=s?
af:lf;[t,n]=r(e,t,n);let i=e[t],c=e[t];if(t>-1)if(o==1)i=e[t],c=e[n];else if(o==-1)i=e[n],c=e[t];else for(let f=t;f<=n;f++){let p=e[f];a(p)&&(p<i?i=p:p>c&&(c=p))}return[i??De,c??-De]}function Jr(e,t,n,o){
let s=Ru(e),r=Ru(t);e==t&&(s==-1?(e*=n,t/=n):(e/=n,t*=n));let a=n==10?qn:cf,i=s==1?Kt:an,c=r==1?an:Kt,f=i(a(mt(e))),p=c(a(mt(t))),$=is(n,f),m=is(n,p);return n==10&&(f<0&&($=qe($,-f)),p<0&&(m=qe(m,-p))),
o||n==2?(e=$*s,t=m*r):(e=mf(e,$),t=Qr(t,m)),[e,t]}function La(e,t,n,o){let s=Jr(e,t,n,o);return e==0&&(s[0]=0),t==0&&(s[1]=0),s}var Fa=.1,Nu={mode:3,pad:Fa},Ys={pad:0,soft:null,mode:0},Ph={min:Ys,max:Ys};
function Vr(e,t,n,o){return Kr(n)?Au(e,t,n):(Ys.pad=n,Ys.soft=o?0:null,Ys.mode=o?3:0,Au(e,t,Ph))}function Me(e,t){return e??t}function Ch(e,t,n){for(t=Me(t,0),n=Me(n,e.length-1);t<=n;){if(e[t]!=null)return!0;
t++}return!1}function Au(e,t,n){let o=n.min,s=n.max,r=Me(o.pad,0),a=Me(s.pad,0),i=Me(o.hard,-De),c=Me(s.hard,De),f=Me(o.soft,De),p=Me(s.soft,-De),$=Me(o.mode,0),m=Me(s.mode,0),b=t-e,y=qn(b),T=Lt(mt(e),
mt(t)),O=qn(T),A=mt(O-y);(b<1e-24||A>10)&&(b=0,(e==0||t==0)&&(b=1e-24,$==2&&f!=De&&(r=0),m==2&&p!=-De&&(a=0)));let v=b||T||1e3,P=qn(v),M=is(10,Kt(P)),V=v*(b==0?e==0?.1:1:r),R=qe(mf(e-V,M/10),24),oe=e>=
f&&($==1||$==3&&R<=f||$==2&&R>=f)?f:De,Y=Lt(i,R<oe&&e>=oe?oe:gn(oe,R)),re=v*(b==0?t==0?.1:1:a),Q=qe(Qr(t+re,M/10),24),N=t<=p&&(m==1||m==3&&Q>=p||m==2&&Q<=p)?p:-De,ie=gn(c,Q>N&&t<=N?N:Lt(N,Q));return Y==
ie&&Y==0&&(ie=100),[Y,ie]}var Eh=new Intl.NumberFormat(ds?Sh.language:"en-US"),Da=e=>Eh.format(e),Yt=Math,Hr=Yt.PI,mt=Yt.abs,Kt=Yt.floor,dt=Yt.round,an=Yt.ceil,gn=Yt.min,Lt=Yt.max,is=Yt.pow,Ru=Yt.sign,
qn=Yt.log10,cf=Yt.log2,Nh=(e,t=1)=>Yt.sinh(e)*t,ba=(e,t=1)=>Yt.asinh(e/t),De=1/0;function Lu(e){return(qn((e^e>>31)-(e>>31))|0)+1}function Ta(e,t,n){return gn(Lt(e,t),n)}function uf(e){return typeof e==
"function"}function ge(e){return uf(e)?e:()=>e}var Ah=()=>{},ff=e=>e,df=(e,t)=>t,Rh=e=>null,Fu=e=>!0,Du=(e,t)=>e==t,Lh=/\.\d*?(?=9{6,}|0{6,})/gm,Po=e=>{if(hf(e)||oo.has(e))return e;let t=`${e}`,n=t.match(
Lh);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[s,r]=t.split("e");return+`${Po(s)}e${r}`}return qe(e,o)};function So(e,t){return Po(qe(Po(e/t))*t)}function Qr(e,t){return Po(an(
Po(e/t))*t)}function mf(e,t){return Po(Kt(Po(e/t))*t)}function qe(e,t=0){if(hf(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return dt(o)/n}var oo=new Map;function pf(e){return((""+e).split(".")[1]||
"").length}function Xs(e,t,n,o){let s=[],r=o.map(pf);for(let a=t;a<n;a++){let i=mt(a),c=qe(is(e,a),i);for(let f=0;f<o.length;f++){let p=e==10?+`${o[f]}e${a}`:o[f]*c,$=(a>=0?0:i)+(a>=r[f]?0:r[f]),m=e==
10?p:qe(p,$);s.push(m),oo.set(m,$)}}return s}var Zs={},qa=[],cs=[null,null],no=Array.isArray,hf=Number.isInteger,Fh=e=>e===void 0;function qu(e){return typeof e=="string"}function Kr(e){let t=!1;if(e!=
null){let n=e.constructor;t=n==null||n==Object}return t}function Dh(e){return e!=null&&typeof e=="object"}var qh=Object.getPrototypeOf(Uint8Array),$f="__proto__";function us(e,t=Kr){let n;if(no(e)){let o=e.
find(s=>s!=null);if(no(o)||t(o)){n=Array(e.length);for(let s=0;s<e.length;s++)n[s]=us(e[s],t)}else n=e.slice()}else if(e instanceof qh)n=e.slice();else if(t(e)){n={};for(let o in e)o!=$f&&(n[o]=us(e[o],
t))}else n=e;return n}function it(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n];for(let s in o)s!=$f&&(Kr(e[s])?it(e[s],us(o[s])):e[s]=us(o[s]))}return e}var jh=0,Ih=1,Wh=2;function Bh(e,t,n){
for(let o=0,s,r=-1;o<t.length;o++){let a=t[o];if(a>r){for(s=a-1;s>=0&&e[s]==null;)e[s--]=null;for(s=a+1;s<n&&e[s]==null;)e[r=s++]=null}}}function Hh(e,t){if(Uh(e)){let a=e[0].slice();for(let i=1;i<e.length;i++)
a.push(...e[i].slice(1));return Gh(a[0])||(a=Vh(a)),a}let n=new Set;for(let a=0;a<e.length;a++){let c=e[a][0],f=c.length;for(let p=0;p<f;p++)n.add(c[p])}let o=[Array.from(n).sort((a,i)=>a-i)],s=o[0].length,
r=new Map;for(let a=0;a<s;a++)r.set(o[0][a],a);for(let a=0;a<e.length;a++){let i=e[a],c=i[0];for(let f=1;f<i.length;f++){let p=i[f],$=Array(s).fill(void 0),m=t?t[a][f]:Ih,b=[];for(let y=0;y<p.length;y++){
let T=p[y],O=r.get(c[y]);T===null?m!=jh&&($[O]=T,m==Wh&&b.push(O)):$[O]=T}Bh($,b,s),o.push($)}}return o}var zh=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function Vh(e){let t=e[0],
n=t.length,o=Array(n);for(let r=0;r<o.length;r++)o[r]=r;o.sort((r,a)=>t[r]-t[a]);let s=[];for(let r=0;r<e.length;r++){let a=e[r],i=Array(n);for(let c=0;c<n;c++)i[c]=a[o[c]];s.push(i)}return s}function Uh(e){
let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let s=e[o][0];if(s.length!=n)return!1;if(s!=t){for(let r=0;r<n;r++)if(s[r]!=t[r])return!1}}return!0}function Gh(e,t=100){let n=e.length;if(n<=1)return!0;
let o=0,s=n-1;for(;o<=s&&e[o]==null;)o++;for(;s>=o&&e[s]==null;)s--;if(s<=o)return!0;let r=Lt(1,Kt((s-o+1)/t));for(let a=e[o],i=o+r;i<=s;i+=r){let c=e[i];if(c!=null){if(c<=a)return!1;a=c}}return!0}var gf=[
"January","February","March","April","May","June","July","August","September","October","November","December"],bf=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function _f(e){
return e.slice(0,3)}var Jh=bf.map(_f),Qh=gf.map(_f),Kh={MMMM:gf,MMM:Qh,WWWW:bf,WWW:Jh};function Gs(e){return(e<10?"0":"")+e}function Yh(e){return(e<10?"00":e<100?"0":"")+e}var Zh={YYYY:e=>e.getFullYear(),
YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>Gs(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>Gs(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.
getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>Gs(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.
getHours()>=12?"p":"a",mm:e=>Gs(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>Gs(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>Yh(e.getMilliseconds())};function ja(e,t){t=t||Kh;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
s;for(;s=o.exec(e);)n.push(s[0][0]=="{"?Zh[s[1]]:s[0]);return r=>{let a="";for(let i=0;i<n.length;i++)a+=typeof n[i]=="string"?n[i]:n[i](r,t);return a}}var Xh=new Intl.DateTimeFormat().resolvedOptions().
timeZone;function e$(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==Xh?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),
n}var wf=e=>e%1==0,Ur=[1,2,2.5,5],t$=Xs(10,-32,0,Ur),yf=Xs(10,0,32,Ur),n$=yf.filter(wf),To=t$.concat(yf),Ia=`
`,vf="{YYYY}",ju=Ia+vf,kf="{M}/{D}",Ks=Ia+kf,Wr=Ks+"/{YY}",xf="{aa}",o$="{h}:{mm}",ls=o$+xf,Iu=Ia+ls,Wu=":{ss}",Ae=null;function Sf(e){let t=e*1e3,n=t*60,o=n*60,s=o*24,r=s*30,a=s*365,c=(e==1?Xs(10,0,3,
Ur).filter(wf):Xs(10,-3,0,Ur)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,s,s*2,s*3,s*4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,r,r*2,r*3,r*4,r*6,a,a*2,a*5,a*10,a*25,a*50,a*100]),
f=[[a,vf,Ae,Ae,Ae,Ae,Ae,Ae,1],[s*28,"{MMM}",ju,Ae,Ae,Ae,Ae,Ae,1],[s,kf,ju,Ae,Ae,Ae,Ae,Ae,1],[o,"{h}"+xf,Wr,Ae,Ks,Ae,Ae,Ae,1],[n,ls,Wr,Ae,Ks,Ae,Ae,Ae,1],[t,Wu,Wr+" "+ls,Ae,Ks+" "+ls,Ae,Iu,Ae,1],[e,Wu+"\
.{fff}",Wr+" "+ls,Ae,Ks+" "+ls,Ae,Iu,Ae,1]];function p($){return(m,b,y,T,O,A)=>{let v=[],P=O>=a,M=O>=r&&O<a,V=$(y),R=qe(V*e,3),oe=_a(V.getFullYear(),P?0:V.getMonth(),M||P?1:V.getDate()),Y=qe(oe*e,3);if(M||
P){let re=M?O/r:0,Q=P?O/a:0,N=R==Y?R:qe(_a(oe.getFullYear()+Q,oe.getMonth()+re,1)*e,3),ie=new Date(dt(N/e)),B=ie.getFullYear(),ee=ie.getMonth();for(let K=0;N<=T;K++){let be=_a(B+Q*K,ee+re*K,1),U=be-$(
qe(be*e,3));N=qe((+be+U)*e,3),N<=T&&v.push(N)}}else{let re=O>=s?s:O,Q=Kt(y)-Kt(R),N=Y+Q+Qr(R-Y,re);v.push(N);let ie=$(N),B=ie.getHours()+ie.getMinutes()/n+ie.getSeconds()/o,ee=O/o,K=m.axes[b]._space,be=A/
K;for(;N=qe(N+O,e==1?0:3),!(N>T);)if(ee>1){let U=Kt(qe(B+ee,6))%24,ye=$(N).getHours()-U;ye>1&&(ye=-1),N-=ye*o,B=(B+ee)%24;let Le=v[v.length-1];qe((N-Le)/O,3)*be>=.7&&v.push(N)}else v.push(N)}return v}}
return[c,f,p]}var[s$,r$,l$]=Sf(1),[a$,i$,c$]=Sf(.001);Xs(2,-53,53,[1]);function Bu(e,t){return e.map(n=>n.map((o,s)=>s==0||s==8||o==null?o:t(s==1||n[8]==0?o:n[1]+o)))}function Hu(e,t){return(n,o,s,r,a)=>{
let i=t.find(y=>a>=y[0])||t[t.length-1],c,f,p,$,m,b;return o.map(y=>{let T=e(y),O=T.getFullYear(),A=T.getMonth(),v=T.getDate(),P=T.getHours(),M=T.getMinutes(),V=T.getSeconds(),R=O!=c&&i[2]||A!=f&&i[3]||
v!=p&&i[4]||P!=$&&i[5]||M!=m&&i[6]||V!=b&&i[7]||i[1];return c=O,f=A,p=v,$=P,m=M,b=V,R(T)})}}function u$(e,t){let n=ja(t);return(o,s,r,a,i)=>s.map(c=>n(e(c)))}function _a(e,t,n){return new Date(e,t,n)}
function zu(e,t){return t(e)}var f$="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Vu(e,t){return(n,o,s,r)=>r==null?Aa:t(e(o))}function d$(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?
n.points.stroke(e,t):null}function m$(e,t){return e.series[t].fill(e,t)}var p$={show:!0,live:!0,isolate:!1,mount:Ah,markers:{show:!0,width:2,stroke:d$,fill:m$,dash:"solid"},idx:null,idxs:null,values:[]};
function h$(e,t){let n=e.cursor.points,o=ln(),s=n.size(e,t);Ue(o,Js,s),Ue(o,Qs,s);let r=s/-2;Ue(o,"marginLeft",r),Ue(o,"marginTop",r);let a=n.width(e,t,s);return a&&Ue(o,"borderWidth",a),o}function $$(e,t){
let n=e.series[t].points;return n._fill||n._stroke}function g$(e,t){let n=e.series[t].points;return n._stroke||n._fill}function b$(e,t){return e.series[t].points.size}var wa=[0,0];function _$(e,t,n){return wa[0]=
t,wa[1]=n,wa}function Br(e,t,n,o=!0){return s=>{s.button==0&&(!o||s.target==t)&&n(s)}}function ya(e,t,n,o=!0){return s=>{(!o||s.target==t)&&n(s)}}var w$={show:!0,x:!0,y:!0,lock:!1,move:_$,points:{one:!1,
show:h$,size:b$,width:0,stroke:g$,fill:$$},bind:{mousedown:Br,mouseup:Br,click:Br,dblclick:Br,mousemove:ya,mouseleave:ya,mouseenter:ya},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),
t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,s)=>o-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Tf={show:!0,
stroke:"rgba(0,0,0,0.07)",width:2},Wa=it({},Tf,{filter:df}),Mf=it({},Wa,{size:10}),Of=it({},Tf,{show:!1}),Ba='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", s\
ans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Pf="bold "+Ba,Cf=1.5,Uu={show:!0,scale:"x",stroke:Na,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Pf,
side:2,grid:Wa,ticks:Mf,border:Of,font:Ba,lineGap:Cf,rotate:0},y$="Value",v$="Time",Gu={show:!0,scale:"x",auto:!1,sorted:1,min:De,max:-De,idxs:[]};function k$(e,t,n,o,s){return t.map(r=>r==null?"":Da(
r))}function x$(e,t,n,o,s,r,a){let i=[],c=oo.get(s)||0;n=a?n:qe(Qr(n,s),c);for(let f=n;f<=o;f=qe(f+s,c))i.push(Object.is(f,-0)?0:f);return i}function Ma(e,t,n,o,s,r,a){let i=[],c=e.scales[e.axes[t].scale].
log,f=c==10?qn:cf,p=Kt(f(n));s=is(c,p),c==10&&(s=To[$n(s,To)]);let $=n,m=s*c;c==10&&(m=To[$n(m,To)]);do i.push($),$=$+s,c==10&&!oo.has($)&&($=qe($,oo.get(s))),$>=m&&(s=$,m=s*c,c==10&&(m=To[$n(m,To)]));while($<=
o);return i}function S$(e,t,n,o,s,r,a){let c=e.scales[e.axes[t].scale].asinh,f=o>c?Ma(e,t,Lt(c,n),o,s):[c],p=o>=0&&n<=0?[0]:[];return(n<-c?Ma(e,t,Lt(c,-o),-n,s):[c]).reverse().map(m=>-m).concat(p,f)}var Ef=/./,
T$=/[12357]/,M$=/[125]/,Ju=/1/,Oa=(e,t,n,o)=>e.map((s,r)=>t==4&&s==0||r%o==0&&n.test(s.toExponential()[s<0?1:0])?s:null);function O$(e,t,n,o,s){let r=e.axes[n],a=r.scale,i=e.scales[a],c=e.valToPos,f=r.
_space,p=c(10,a),$=c(9,a)-p>=f?Ef:c(7,a)-p>=f?T$:c(5,a)-p>=f?M$:Ju;if($==Ju){let m=mt(c(1,a)-p);if(m<f)return Oa(t.slice().reverse(),i.distr,$,an(f/m)).reverse()}return Oa(t,i.distr,$,1)}function P$(e,t,n,o,s){
let r=e.axes[n],a=r.scale,i=r._space,c=e.valToPos,f=mt(c(1,a)-c(2,a));return f<i?Oa(t.slice().reverse(),3,Ef,an(i/f)).reverse():t}function C$(e,t,n,o){return o==null?Aa:t==null?"":Da(t)}var Qu={show:!0,
scale:"y",stroke:Na,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Pf,side:3,grid:Wa,ticks:Mf,border:Of,font:Ba,lineGap:Cf,rotate:0};function E$(e,t){let n=3+(e||1)*2;return qe(n*t,
3)}function N$(e,t){let{scale:n,idxs:o}=e.series[0],s=e._data[0],r=e.valToPos(s[o[0]],n,!0),a=e.valToPos(s[o[1]],n,!0),i=mt(a-r),c=e.series[t],f=i/(c.points.space*Pe);return o[1]-o[0]<=f}var Ku={scale:null,
auto:!0,sorted:0,min:De,max:-De},Nf=(e,t,n,o,s)=>s,Yu={show:!0,auto:!0,sorted:0,gaps:Nf,alpha:1,facets:[it({},Ku,{scale:"x"}),it({},Ku,{scale:"y"})]},Zu={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:Nf,alpha:1,points:{show:N$,filter:null},values:null,min:De,max:-De,idxs:[],path:null,clip:null};function A$(e,t,n,o,s){return n/10}var Af={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,
dir:1,ori:0},R$=it({},Af,{time:!1,ori:1}),Xu={};function Rf(e,t){let n=Xu[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},unsub(o){n.plots=n.plots.filter(s=>s!=o)},pub(o,s,r,a,i,c,f){for(let p=0;p<
n.plots.length;p++)n.plots[p]!=s&&n.plots[p].pub(o,s,r,a,i,c,f)}},e!=null&&(Xu[e]=n)),n}var fs=1,Pa=2;function Co(e,t,n){let o=e.mode,s=e.series[t],r=o==2?e._data[t]:e._data,a=e.scales,i=e.bbox,c=r[0],
f=o==2?r[1]:r[t],p=o==2?a[s.facets[0].scale]:a[e.series[0].scale],$=o==2?a[s.facets[1].scale]:a[s.scale],m=i.left,b=i.top,y=i.width,T=i.height,O=e.valToPosH,A=e.valToPosV;return p.ori==0?n(s,c,f,p,$,O,
A,m,b,y,T,Zr,ms,el,Ff,qf):n(s,c,f,p,$,A,O,b,m,T,y,Xr,ps,Va,Df,jf)}function Ha(e,t){let n=0,o=0,s=Me(e.bands,qa);for(let r=0;r<s.length;r++){let a=s[r];a.series[0]==t?n=a.dir:a.series[1]==t&&(a.dir==1?
o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function L$(e,t,n,o,s){let r=e.mode,a=e.series[t],i=r==2?a.facets[1].scale:a.scale,c=e.scales[i];return s==-1?c.min:s==1?c.max:c.distr==3?c.dir==1?c.min:c.
max:0}function jn(e,t,n,o,s,r){return Co(e,t,(a,i,c,f,p,$,m,b,y,T,O)=>{let A=a.pxRound,v=f.dir*(f.ori==0?1:-1),P=f.ori==0?ms:ps,M,V;v==1?(M=n,V=o):(M=o,V=n);let R=A($(i[M],f,T,b)),oe=A(m(c[M],p,O,y)),
Y=A($(i[V],f,T,b)),re=A(m(r==1?p.max:p.min,p,O,y)),Q=new Path2D(s);return P(Q,Y,re),P(Q,R,re),P(Q,R,oe),Q})}function Yr(e,t,n,o,s,r){let a=null;if(e.length>0){a=new Path2D;let i=t==0?el:Va,c=n;for(let $=0;$<
e.length;$++){let m=e[$];if(m[1]>m[0]){let b=m[0]-c;b>0&&i(a,c,o,b,o+r),c=m[1]}}let f=n+s-c,p=10;f>0&&i(a,c,o-p/2,f,o+r+p)}return a}function F$(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}
function za(e,t,n,o,s,r,a){let i=[],c=e.length;for(let f=s==1?n:o;f>=n&&f<=o;f+=s)if(t[f]===null){let $=f,m=f;if(s==1)for(;++f<=o&&t[f]===null;)m=f;else for(;--f>=n&&t[f]===null;)m=f;let b=r(e[$]),y=m==
$?b:r(e[m]),T=$-s;b=a<=0&&T>=0&&T<c?r(e[T]):b;let A=m+s;y=a>=0&&A>=0&&A<c?r(e[A]):y,y>=b&&i.push([b,y])}return i}function ef(e){return e==0?ff:e==1?dt:t=>So(t,e)}function Lf(e){let t=e==0?Zr:Xr,n=e==0?
(s,r,a,i,c,f)=>{s.arcTo(r,a,i,c,f)}:(s,r,a,i,c,f)=>{s.arcTo(a,r,c,i,f)},o=e==0?(s,r,a,i,c)=>{s.rect(r,a,i,c)}:(s,r,a,i,c)=>{s.rect(a,r,c,i)};return(s,r,a,i,c,f=0,p=0)=>{f==0&&p==0?o(s,r,a,i,c):(f=gn(f,
i/2,c/2),p=gn(p,i/2,c/2),t(s,r+f,a),n(s,r+i,a,r+i,a+c,f),n(s,r+i,a+c,r,a+c,p),n(s,r,a+c,r,a,p),n(s,r,a,r+i,a,f),s.closePath())}}var Zr=(e,t,n)=>{e.moveTo(t,n)},Xr=(e,t,n)=>{e.moveTo(n,t)},ms=(e,t,n)=>{
e.lineTo(t,n)},ps=(e,t,n)=>{e.lineTo(n,t)},el=Lf(0),Va=Lf(1),Ff=(e,t,n,o,s,r)=>{e.arc(t,n,o,s,r)},Df=(e,t,n,o,s,r)=>{e.arc(n,t,o,s,r)},qf=(e,t,n,o,s,r,a)=>{e.bezierCurveTo(t,n,o,s,r,a)},jf=(e,t,n,o,s,r,a)=>{
e.bezierCurveTo(n,t,s,o,a,r)};function If(e){return(t,n,o,s,r)=>Co(t,n,(a,i,c,f,p,$,m,b,y,T,O)=>{let{pxRound:A,points:v}=a,P,M;f.ori==0?(P=Zr,M=Ff):(P=Xr,M=Df);let V=qe(v.width*Pe,3),R=(v.size-v.width)/
2*Pe,oe=qe(R*2,3),Y=new Path2D,re=new Path2D,{left:Q,top:N,width:ie,height:B}=t.bbox;el(re,Q-oe,N-oe,ie+oe*2,B+oe*2);let ee=K=>{if(c[K]!=null){let be=A($(i[K],f,T,b)),U=A(m(c[K],p,O,y));P(Y,be+R,U),M(
Y,be,U,R,0,Hr*2)}};if(r)r.forEach(ee);else for(let K=o;K<=s;K++)ee(K);return{stroke:V>0?Y:null,fill:Y,clip:re,flags:fs|Pa}})}function Wf(e){return(t,n,o,s,r,a)=>{o!=s&&(r!=o&&a!=o&&e(t,n,o),r!=s&&a!=s&&
e(t,n,s),e(t,n,a))}}var D$=Wf(ms),q$=Wf(ps);function Bf(e){let t=Me(e?.alignGaps,0);return(n,o,s,r)=>Co(n,o,(a,i,c,f,p,$,m,b,y,T,O)=>{[s,r]=Gr(c,s,r);let A=a.pxRound,v=B=>A($(B,f,T,b)),P=B=>A(m(B,p,O,
y)),M,V;f.ori==0?(M=ms,V=D$):(M=ps,V=q$);let R=f.dir*(f.ori==0?1:-1),oe={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:fs},Y=oe.stroke,re=!1;if(r-s>=T*4){let B=H=>n.posToVal(H,f.key,
!0),ee=null,K=null,be,U,Ft,Ge=v(i[R==1?s:r]),ye=v(i[s]),Le=v(i[r]),ue=B(R==1?ye+1:Le-1);for(let H=R==1?s:r;H>=s&&H<=r;H+=R){let ct=i[H],Je=(R==1?ct<ue:ct>ue)?Ge:v(ct),Ce=c[H];Je==Ge?Ce!=null?(U=Ce,ee==
null?(M(Y,Je,P(U)),be=ee=K=U):U<ee?ee=U:U>K&&(K=U)):Ce===null&&(re=!0):(ee!=null&&V(Y,Ge,P(ee),P(K),P(be),P(U)),Ce!=null?(U=Ce,M(Y,Je,P(U)),ee=K=be=U):(ee=K=null,Ce===null&&(re=!0)),Ge=Je,ue=B(Ge+R))}
ee!=null&&ee!=K&&Ft!=Ge&&V(Y,Ge,P(ee),P(K),P(be),P(U))}else for(let B=R==1?s:r;B>=s&&B<=r;B+=R){let ee=c[B];ee===null?re=!0:ee!=null&&M(Y,v(i[B]),P(ee))}let[N,ie]=Ha(n,o);if(a.fill!=null||N!=0){let B=oe.
fill=new Path2D(Y),ee=a.fillTo(n,o,a.min,a.max,N),K=P(ee),be=v(i[s]),U=v(i[r]);R==-1&&([U,be]=[be,U]),M(B,U,K),M(B,be,K)}if(!a.spanGaps){let B=[];re&&B.push(...za(i,c,s,r,R,v,t)),oe.gaps=B=a.gaps(n,o,
s,r,B),oe.clip=Yr(B,f.ori,b,y,T,O)}return ie!=0&&(oe.band=ie==2?[jn(n,o,s,r,Y,-1),jn(n,o,s,r,Y,1)]:jn(n,o,s,r,Y,ie)),oe})}function j$(e){let t=Me(e.align,1),n=Me(e.ascDesc,!1),o=Me(e.alignGaps,0),s=Me(
e.extend,!1);return(r,a,i,c)=>Co(r,a,(f,p,$,m,b,y,T,O,A,v,P)=>{[i,c]=Gr($,i,c);let M=f.pxRound,{left:V,width:R}=r.bbox,oe=ye=>M(y(ye,m,v,O)),Y=ye=>M(T(ye,b,P,A)),re=m.ori==0?ms:ps,Q={stroke:new Path2D,
fill:null,clip:null,band:null,gaps:null,flags:fs},N=Q.stroke,ie=m.dir*(m.ori==0?1:-1),B=Y($[ie==1?i:c]),ee=oe(p[ie==1?i:c]),K=ee,be=ee;s&&t==-1&&(be=V,re(N,be,B)),re(N,ee,B);for(let ye=ie==1?i:c;ye>=i&&
ye<=c;ye+=ie){let Le=$[ye];if(Le==null)continue;let ue=oe(p[ye]),H=Y(Le);t==1?re(N,ue,B):re(N,K,H),re(N,ue,H),B=H,K=ue}let U=K;s&&t==1&&(U=V+R,re(N,U,B));let[Ft,Ge]=Ha(r,a);if(f.fill!=null||Ft!=0){let ye=Q.
fill=new Path2D(N),Le=f.fillTo(r,a,f.min,f.max,Ft),ue=Y(Le);re(ye,U,ue),re(ye,be,ue)}if(!f.spanGaps){let ye=[];ye.push(...za(p,$,i,c,ie,oe,o));let Le=f.width*Pe/2,ue=n||t==1?Le:-Le,H=n||t==-1?-Le:Le;ye.
forEach(ct=>{ct[0]+=ue,ct[1]+=H}),Q.gaps=ye=f.gaps(r,a,i,c,ye),Q.clip=Yr(ye,m.ori,O,A,v,P)}return Ge!=0&&(Q.band=Ge==2?[jn(r,a,i,c,N,-1),jn(r,a,i,c,N,1)]:jn(r,a,i,c,N,Ge)),Q})}function tf(e,t,n,o,s,r,a=De){
if(e.length>1){let i=null;for(let c=0,f=1/0;c<e.length;c++)if(t[c]!==void 0){if(i!=null){let p=mt(e[c]-e[i]);p<f&&(f=p,a=mt(n(e[c],o,s,r)-n(e[i],o,s,r)))}i=c}}return a}function I$(e){e=e||Zs;let t=Me(
e.size,[.6,De,1]),n=e.align||0,o=e.gap||0,s=e.radius;s=s==null?[0,0]:typeof s=="number"?[s,0]:s;let r=ge(s),a=1-t[0],i=Me(t[1],De),c=Me(t[2],1),f=Me(e.disp,Zs),p=Me(e.each,b=>{}),{fill:$,stroke:m}=f;return(b,y,T,O)=>Co(
b,y,(A,v,P,M,V,R,oe,Y,re,Q,N)=>{let ie=A.pxRound,B=n,ee=o*Pe,K=i*Pe,be=c*Pe,U,Ft;M.ori==0?[U,Ft]=r(b,y):[Ft,U]=r(b,y);let Ge=M.dir*(M.ori==0?1:-1),ye=M.ori==0?el:Va,Le=M.ori==0?p:(D,je,ut,Lo,lo,_n,ao)=>{
p(D,je,ut,lo,Lo,ao,_n)},ue=Me(b.bands,qa).find(D=>D.series[0]==y),H=ue!=null?ue.dir:0,ct=A.fillTo(b,y,A.min,A.max,H),Ct=ie(oe(ct,V,N,re)),Je,Ce,cn,Wt=Q,Ye=ie(A.width*Pe),bn=!1,On=null,Zt=null,Hn=null,
No=null;$!=null&&(Ye==0||m!=null)&&(bn=!0,On=$.values(b,y,T,O),Zt=new Map,new Set(On).forEach(D=>{D!=null&&Zt.set(D,new Path2D)}),Ye>0&&(Hn=m.values(b,y,T,O),No=new Map,new Set(Hn).forEach(D=>{D!=null&&
No.set(D,new Path2D)})));let{x0:Ao,size:ys}=f;if(Ao!=null&&ys!=null){B=1,v=Ao.values(b,y,T,O),Ao.unit==2&&(v=v.map(ut=>b.posToVal(Y+ut*Q,M.key,!0)));let D=ys.values(b,y,T,O);ys.unit==2?Ce=D[0]*Q:Ce=R(
D[0],M,Q,Y)-R(0,M,Q,Y),Wt=tf(v,P,R,M,Q,Y,Wt),cn=Wt-Ce+ee}else Wt=tf(v,P,R,M,Q,Y,Wt),cn=Wt*a+ee,Ce=Wt-cn;cn<1&&(cn=0),Ye>=Ce/2&&(Ye=0),cn<5&&(ie=ff);let er=cn>0,so=Wt-cn-(er?Ye:0);Ce=ie(Ta(so,be,K)),Je=
(B==0?Ce/2:B==Ge?0:Ce)-B*Ge*((B==0?ee/2:0)+(er?Ye/2:0));let Et={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},Ro=bn?null:new Path2D,Pn=null;if(ue!=null)Pn=b.data[ue.series[1]];else{let{
y0:D,y1:je}=f;D!=null&&je!=null&&(P=je.values(b,y,T,O),Pn=D.values(b,y,T,O))}let ro=U*Ce,le=Ft*Ce;for(let D=Ge==1?T:O;D>=T&&D<=O;D+=Ge){let je=P[D];if(je==null)continue;if(Pn!=null){let Dt=Pn[D]??0;if(je-
Dt==0)continue;Ct=oe(Dt,V,N,re)}let ut=M.distr!=2||f!=null?v[D]:D,Lo=R(ut,M,Q,Y),lo=oe(Me(je,ct),V,N,re),_n=ie(Lo-Je),ao=ie(Lt(lo,Ct)),Bt=ie(gn(lo,Ct)),Xt=ao-Bt;if(je!=null){let Dt=je<0?le:ro,un=je<0?
ro:le;bn?(Ye>0&&Hn[D]!=null&&ye(No.get(Hn[D]),_n,Bt+Kt(Ye/2),Ce,Lt(0,Xt-Ye),Dt,un),On[D]!=null&&ye(Zt.get(On[D]),_n,Bt+Kt(Ye/2),Ce,Lt(0,Xt-Ye),Dt,un)):ye(Ro,_n,Bt+Kt(Ye/2),Ce,Lt(0,Xt-Ye),Dt,un),Le(b,y,
D,_n-Ye/2,Bt,Ce+Ye,Xt)}}return Ye>0?Et.stroke=bn?No:Ro:bn||(Et._fill=A.width==0?A._fill:A._stroke??A._fill,Et.width=0),Et.fill=bn?Zt:Ro,Et})}function W$(e,t){let n=Me(t?.alignGaps,0);return(o,s,r,a)=>Co(
o,s,(i,c,f,p,$,m,b,y,T,O,A)=>{[r,a]=Gr(f,r,a);let v=i.pxRound,P=U=>v(m(U,p,O,y)),M=U=>v(b(U,$,A,T)),V,R,oe;p.ori==0?(V=Zr,oe=ms,R=qf):(V=Xr,oe=ps,R=jf);let Y=p.dir*(p.ori==0?1:-1),re=P(c[Y==1?r:a]),Q=re,
N=[],ie=[];for(let U=Y==1?r:a;U>=r&&U<=a;U+=Y)if(f[U]!=null){let Ge=c[U],ye=P(Ge);N.push(Q=ye),ie.push(M(f[U]))}let B={stroke:e(N,ie,V,oe,R,v),fill:null,clip:null,band:null,gaps:null,flags:fs},ee=B.stroke,
[K,be]=Ha(o,s);if(i.fill!=null||K!=0){let U=B.fill=new Path2D(ee),Ft=i.fillTo(o,s,i.min,i.max,K),Ge=M(Ft);oe(U,Q,Ge),oe(U,re,Ge)}if(!i.spanGaps){let U=[];U.push(...za(c,f,r,a,Y,P,n)),B.gaps=U=i.gaps(o,
s,r,a,U),B.clip=Yr(U,p.ori,y,T,O,A)}return be!=0&&(B.band=be==2?[jn(o,s,r,a,ee,-1),jn(o,s,r,a,ee,1)]:jn(o,s,r,a,ee,be)),B})}function B$(e){return W$(H$,e)}function H$(e,t,n,o,s,r){let a=e.length;if(a<
2)return null;let i=new Path2D;if(n(i,e[0],t[0]),a==2)o(i,e[1],t[1]);else{let c=Array(a),f=Array(a-1),p=Array(a-1),$=Array(a-1);for(let m=0;m<a-1;m++)p[m]=t[m+1]-t[m],$[m]=e[m+1]-e[m],f[m]=p[m]/$[m];c[0]=
f[0];for(let m=1;m<a-1;m++)f[m]===0||f[m-1]===0||f[m-1]>0!=f[m]>0?c[m]=0:(c[m]=3*($[m-1]+$[m])/((2*$[m]+$[m-1])/f[m-1]+($[m]+2*$[m-1])/f[m]),isFinite(c[m])||(c[m]=0));c[a-1]=f[a-2];for(let m=0;m<a-1;m++)
s(i,e[m]+$[m]/3,t[m]+c[m]*$[m]/3,e[m+1]-$[m]/3,t[m+1]-c[m+1]*$[m]/3,e[m+1],t[m+1])}return i}var Ca=new Set;function nf(){for(let e of Ca)e.syncRect(!0)}ds&&(Oo(kh,as,nf),Oo(xh,as,nf,!0),Oo(zr,as,()=>{
kt.pxRatio=Pe}));var z$=Bf(),V$=If();function of(e,t,n,o){return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((r,a)=>Ea(r,a,t,n))}function U$(e,t){return e.map((n,o)=>o==0?{}:it({},
t,n))}function Ea(e,t,n,o){return it({},t==0?n:o,e)}function Hf(e,t,n){return t==null?cs:[t,n]}var G$=Hf;function J$(e,t,n){return t==null?cs:Vr(t,n,Fa,!0)}function zf(e,t,n,o){return t==null?cs:Jr(t,
n,e.scales[o].log,!1)}var Q$=zf;function Vf(e,t,n,o){return t==null?cs:La(t,n,e.scales[o].log,!1)}var K$=Vf;function Y$(e,t,n,o,s){let r=Lt(Lu(e),Lu(t)),a=t-e,i=$n(s/o*a,n);do{let c=n[i],f=o*c/a;if(f>=
s&&r+(c<5?oo.get(c):0)<=17)return[c,f]}while(++i<n.length);return[0,0]}function sf(e){let t,n;return e=e.replace(/(\d+)px/,(o,s)=>(t=dt((n=+s)*Pe))+"px"),[e,t,n]}function Z$(e){e.show&&[e.font,e.labelFont].
forEach(t=>{let n=qe(t[2]*Pe,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),t[1]=n})}function kt(e,t,n){let o={mode:Me(e.mode,1)},s=o.mode;function r(u,d,h,g){let _=d.valToPct(u);return g+h*(d.dir==-1?1-_:_)}
function a(u,d,h,g){let _=d.valToPct(u);return g+h*(d.dir==-1?_:1-_)}function i(u,d,h,g){return d.ori==0?r(u,d,h,g):a(u,d,h,g)}o.valToPosH=r,o.valToPosV=a;let c=!1;o.status=0;let f=o.root=ln(rh);if(e.
id!=null&&(f.id=e.id),Qt(f,e.class),e.title){let u=ln(ih,f);u.textContent=e.title}let p=hn("canvas"),$=o.ctx=p.getContext("2d"),m=ln(ch,f);Oo("click",m,u=>{u.target===y&&(Be!=Uo||Qe!=Go)&&St.click(o,u)},
!0);let b=o.under=ln(uh,m);m.appendChild(p);let y=o.over=ln(fh,m);e=us(e);let T=+Me(e.pxAlign,1),O=ef(T);(e.plugins||[]).forEach(u=>{u.opts&&(e=u.opts(o,e)||e)});let A=e.ms||.001,v=o.series=s==1?of(e.
series||[],Gu,Zu,!1):U$(e.series||[null],Yu),P=o.axes=of(e.axes||[],Uu,Qu,!0),M=o.scales={},V=o.bands=e.bands||[];V.forEach(u=>{u.fill=ge(u.fill||null),u.dir=Me(u.dir,-1)});let R=s==2?v[1].facets[0].scale:
v[0].scale,oe={axes:ym,series:$m},Y=(e.drawOrder||["axes","series"]).map(u=>oe[u]);function re(u){let d=u.distr==3?h=>qn(h>0?h:u.clamp(o,h,u.min,u.max,u.key)):u.distr==4?h=>ba(h,u.asinh):u.distr==100?
h=>u.fwd(h):h=>h;return h=>{let g=d(h),{_min:_,_max:w}=u,k=w-_;return(g-_)/k}}function Q(u){let d=M[u];if(d==null){let h=(e.scales||Zs)[u]||Zs;if(h.from!=null){Q(h.from);let g=it({},M[h.from],h,{key:u});
g.valToPct=re(g),M[u]=g}else{d=M[u]=it({},u==R?Af:R$,h),d.key=u;let g=d.time,_=d.range,w=no(_);if((u!=R||s==2&&!g)&&(w&&(_[0]==null||_[1]==null)&&(_={min:_[0]==null?Nu:{mode:1,hard:_[0],soft:_[0]},max:_[1]==
null?Nu:{mode:1,hard:_[1],soft:_[1]}},w=!1),!w&&Kr(_))){let k=_;_=(x,E,L)=>E==null?cs:Vr(E,L,k)}d.range=ge(_||(g?G$:u==R?d.distr==3?Q$:d.distr==4?K$:Hf:d.distr==3?zf:d.distr==4?Vf:J$)),d.auto=ge(w?!1:
d.auto),d.clamp=ge(d.clamp||A$),d._min=d._max=null,d.valToPct=re(d)}}}Q("x"),Q("y"),s==1&&v.forEach(u=>{Q(u.scale)}),P.forEach(u=>{Q(u.scale)});for(let u in e.scales)Q(u);let N=M[R],ie=N.distr,B,ee;N.
ori==0?(Qt(f,lh),B=r,ee=a):(Qt(f,ah),B=a,ee=r);let K={};for(let u in M){let d=M[u];(d.min!=null||d.max!=null)&&(K[u]={min:d.min,max:d.max},d.min=d.max=null)}let be=e.tzDate||(u=>new Date(dt(u/A))),U=e.
fmtDate||ja,Ft=A==1?l$(be):c$(be),Ge=Hu(be,Bu(A==1?r$:i$,U)),ye=Vu(be,zu(f$,U)),Le=[],ue=o.legend=it({},p$,e.legend),H=o.cursor=it({},w$,{drag:{y:s==2}},e.cursor),ct=ue.show,Ct=H.show,Je=ue.markers;ue.
idxs=Le,Je.width=ge(Je.width),Je.dash=ge(Je.dash),Je.stroke=ge(Je.stroke),Je.fill=ge(Je.fill);let Ce,cn,Wt,Ye=[],bn=[],On,Zt=!1,Hn={};if(ue.live){let u=v[1]?v[1].values:null;Zt=u!=null,On=Zt?u(o,1,0):
{_:0};for(let d in On)Hn[d]=Aa}if(ct)if(Ce=hn("table",gh,f),Wt=hn("tbody",null,Ce),ue.mount(o,Ce),Zt){cn=hn("thead",null,Ce,Wt);let u=hn("tr",null,cn);hn("th",null,u);for(var No in On)hn("th",_u,u).textContent=
No}else Qt(Ce,_h),ue.live&&Qt(Ce,bh);let Ao={show:!0},ys={show:!1};function er(u,d){if(d==0&&(Zt||!ue.live||s==2))return cs;let h=[],g=hn("tr",wh,Wt,Wt.childNodes[d]);Qt(g,u.class),u.show||Qt(g,Mo);let _=hn(
"th",null,g);if(Je.show){let x=ln(yh,_);if(d>0){let E=Je.width(o,d);E&&(x.style.border=E+"px "+Je.dash(o,d)+" "+Je.stroke(o,d)),x.style.background=Je.fill(o,d)}}let w=ln(_u,_);u.label instanceof HTMLElement?
w.appendChild(u.label):w.textContent=u.label,d>0&&(Je.show||(w.style.color=u.width>0?Je.stroke(o,d):Je.fill(o,d)),Et("click",_,x=>{if(H._lock)return;co(x);let E=v.indexOf(u);if((x.ctrlKey||x.metaKey)!=
ue.isolate){let L=v.some((F,j)=>j>0&&j!=E&&F.show);v.forEach((F,j)=>{j>0&&yn(j,L?j==E?Ao:ys:Ao,!0,at.setSeries)})}else yn(E,{show:!u.show},!0,at.setSeries)},!1),Do&&Et(ku,_,x=>{H._lock||(co(x),yn(v.indexOf(
u),Qo,!0,at.setSeries))},!1));for(var k in On){let x=hn("td",vh,g);x.textContent="--",h.push(x)}return[g,h]}let so=new Map;function Et(u,d,h,g=!0){let _=so.get(d)||{},w=H.bind[u](o,d,h,g);w&&(Oo(u,d,_[u]=
w),so.set(d,_))}function Ro(u,d,h){let g=so.get(d)||{};for(let _ in g)(u==null||_==u)&&(Sa(_,d,g[_]),delete g[_]);u==null&&so.delete(d)}let Pn=0,ro=0,le=0,D=0,je=0,ut=0,Lo=je,lo=ut,_n=le,ao=D,Bt=0,Xt=0,
Dt=0,un=0;o.bbox={};let ll=!1,tr=!1,Fo=!1,io=!1,nr=!1,en=!1;function al(u,d,h){(h||u!=o.width||d!=o.height)&&ni(u,d),Bo(!1),Fo=!0,tr=!0,Ho()}function ni(u,d){o.width=Pn=le=u,o.height=ro=D=d,je=ut=0,cm(),
um();let h=o.bbox;Bt=h.left=So(je*Pe,.5),Xt=h.top=So(ut*Pe,.5),Dt=h.width=So(le*Pe,.5),un=h.height=So(D*Pe,.5)}let lm=3;function am(){let u=!1,d=0;for(;!u;){d++;let h=_m(d),g=wm(d);u=d==lm||h&&g,u||(ni(
o.width,o.height),tr=!0)}}function im({width:u,height:d}){al(u,d)}o.setSize=im;function cm(){let u=!1,d=!1,h=!1,g=!1;P.forEach((_,w)=>{if(_.show&&_._show){let{side:k,_size:x}=_,E=k%2,L=_.label!=null?_.
labelSize:0,F=x+L;F>0&&(E?(le-=F,k==3?(je+=F,g=!0):h=!0):(D-=F,k==0?(ut+=F,u=!0):d=!0))}}),uo[0]=u,uo[1]=h,uo[2]=d,uo[3]=g,le-=zn[1]+zn[3],je+=zn[3],D-=zn[2]+zn[0],ut+=zn[0]}function um(){let u=je+le,
d=ut+D,h=je,g=ut;function _(w,k){switch(w){case 1:return u+=k,u-k;case 2:return d+=k,d-k;case 3:return h-=k,h+k;case 0:return g-=k,g+k}}P.forEach((w,k)=>{if(w.show&&w._show){let x=w.side;w._pos=_(x,w.
_size),w.label!=null&&(w._lpos=_(x,w.labelSize))}})}if(H.dataIdx==null){let u=H.hover,d=u.skip=new Set(u.skip??[]);d.add(void 0);let h=u.prox=ge(u.prox),g=u.bias??=0;H.dataIdx=(_,w,k,x)=>{if(w==0)return k;
let E=k,L=h(_,w,k,x)??De,F=L>=0&&L<De,j=N.ori==0?le:D,te=H.left,Oe=t[0],ve=t[w];if(d.has(ve[k])){E=null;let pe=null,Z=null,z;if(g==0||g==-1)for(z=k;pe==null&&z-- >0;)d.has(ve[z])||(pe=z);if(g==0||g==1)
for(z=k;Z==null&&z++<ve.length;)d.has(ve[z])||(Z=z);if(pe!=null||Z!=null)if(F){let ze=pe==null?-1/0:B(Oe[pe],N,j,0),tt=Z==null?1/0:B(Oe[Z],N,j,0),_t=te-ze,Fe=tt-te;_t<=Fe?_t<=L&&(E=pe):Fe<=L&&(E=Z)}else
E=Z==null?pe:pe==null?Z:k-pe<=Z-k?pe:Z}else F&&mt(te-B(Oe[k],N,j,0))>L&&(E=null);return E}}let co=u=>{H.event=u};H.idxs=Le,H._lock=!1;let Mt=H.points;Mt.show=ge(Mt.show),Mt.size=ge(Mt.size),Mt.stroke=
ge(Mt.stroke),Mt.width=ge(Mt.width),Mt.fill=ge(Mt.fill);let wn=o.focus=it({},e.focus||{alpha:.3},H.focus),Do=wn.prox>=0,qo=Do&&Mt.one,tn=[],jo=[],Io=[];function oi(u,d){let h=Mt.show(o,d);if(h instanceof
HTMLElement)return Qt(h,$h),Qt(h,u.class),Tn(h,-10,-10,le,D),y.insertBefore(h,tn[d]),h}function si(u,d){if(s==1||d>0){let h=s==1&&M[u.scale].time,g=u.value;u.value=h?qu(g)?Vu(be,zu(g,U)):g||ye:g||C$,u.
label=u.label||(h?v$:y$)}if(qo||d>0){u.width=u.width==null?1:u.width,u.paths=u.paths||z$||Rh,u.fillTo=ge(u.fillTo||L$),u.pxAlign=+Me(u.pxAlign,T),u.pxRound=ef(u.pxAlign),u.stroke=ge(u.stroke||null),u.
fill=ge(u.fill||null),u._stroke=u._fill=u._paths=u._focus=null;let h=E$(Lt(1,u.width),1),g=u.points=it({},{size:h,width:Lt(1,h*.2),stroke:u.stroke,space:h*2,paths:V$,_stroke:null,_fill:null},u.points);
g.show=ge(g.show),g.filter=ge(g.filter),g.fill=ge(g.fill),g.stroke=ge(g.stroke),g.paths=ge(g.paths),g.pxAlign=u.pxAlign}if(ct){let h=er(u,d);Ye.splice(d,0,h[0]),bn.splice(d,0,h[1]),ue.values.push(null)}
if(Ct){Le.splice(d,0,null);let h=null;qo?d==0&&(h=oi(u,d)):d>0&&(h=oi(u,d)),tn.splice(d,0,h),jo.splice(d,0,0),Io.splice(d,0,0)}bt("addSeries",d)}function fm(u,d){d=d??v.length,u=s==1?Ea(u,d,Gu,Zu):Ea(
u,d,{},Yu),v.splice(d,0,u),si(v[d],d)}o.addSeries=fm;function dm(u){if(v.splice(u,1),ct){ue.values.splice(u,1),bn.splice(u,1);let d=Ye.splice(u,1)[0];Ro(null,d.firstChild),d.remove()}Ct&&(Le.splice(u,
1),tn.splice(u,1)[0].remove(),jo.splice(u,1),Io.splice(u,1)),bt("delSeries",u)}o.delSeries=dm;let uo=[!1,!1,!1,!1];function mm(u,d){if(u._show=u.show,u.show){let h=u.side%2,g=M[u.scale];g==null&&(u.scale=
h?v[1].scale:R,g=M[u.scale]);let _=g.time;u.size=ge(u.size),u.space=ge(u.space),u.rotate=ge(u.rotate),no(u.incrs)&&u.incrs.forEach(k=>{!oo.has(k)&&oo.set(k,pf(k))}),u.incrs=ge(u.incrs||(g.distr==2?n$:
_?A==1?s$:a$:To)),u.splits=ge(u.splits||(_&&g.distr==1?Ft:g.distr==3?Ma:g.distr==4?S$:x$)),u.stroke=ge(u.stroke),u.grid.stroke=ge(u.grid.stroke),u.ticks.stroke=ge(u.ticks.stroke),u.border.stroke=ge(u.
border.stroke);let w=u.values;u.values=no(w)&&!no(w[0])?ge(w):_?no(w)?Hu(be,Bu(w,U)):qu(w)?u$(be,w):w||Ge:w||k$,u.filter=ge(u.filter||(g.distr>=3&&g.log==10?O$:g.distr==3&&g.log==2?P$:df)),u.font=sf(u.
font),u.labelFont=sf(u.labelFont),u._size=u.size(o,null,d,0),u._space=u._rotate=u._incrs=u._found=u._splits=u._values=null,u._size>0&&(uo[d]=!0,u._el=ln(dh,m))}}function vs(u,d,h,g){let[_,w,k,x]=h,E=d%
2,L=0;return E==0&&(x||w)&&(L=d==0&&!_||d==2&&!k?dt(Uu.size/3):0),E==1&&(_||k)&&(L=d==1&&!w||d==3&&!x?dt(Qu.size/2):0),L}let ri=o.padding=(e.padding||[vs,vs,vs,vs]).map(u=>ge(Me(u,vs))),zn=o._padding=
ri.map((u,d)=>u(o,d,uo,0)),xt,pt=null,ht=null,or=s==1?v[0].idxs:null,fn=null,ks=!1;function li(u,d){if(t=u??[],o.data=o._data=t,s==2){xt=0;for(let h=1;h<v.length;h++)xt+=t[h][0].length}else{t.length==
0&&(o.data=o._data=t=[[]]),fn=t[0],xt=fn.length;let h=t;if(ie==2){h=t.slice();let g=h[0]=Array(xt);for(let _=0;_<xt;_++)g[_]=_}o._data=t=h}if(Bo(!0),bt("setData"),ie==2&&(Fo=!0),d!==!1){let h=N;h.auto(
o,ks)?il():Un(R,h.min,h.max),io=io||H.left>=0,en=!0,Ho()}}o.setData=li;function il(){ks=!0;let u,d;s==1&&(xt>0?(pt=or[0]=0,ht=or[1]=xt-1,u=t[0][pt],d=t[0][ht],ie==2?(u=pt,d=ht):u==d&&(ie==3?[u,d]=Jr(u,
u,N.log,!1):ie==4?[u,d]=La(u,u,N.log,!1):N.time?d=u+dt(86400/A):[u,d]=Vr(u,d,Fa,!0))):(pt=or[0]=u=null,ht=or[1]=d=null)),Un(R,u,d)}let sr,Wo,cl,ul,fl,dl,ml,pl,hl,qt;function ai(u,d,h,g,_,w){u??=yu,h??=
qa,g??="butt",_??=yu,w??="round",u!=sr&&($.strokeStyle=sr=u),_!=Wo&&($.fillStyle=Wo=_),d!=cl&&($.lineWidth=cl=d),w!=fl&&($.lineJoin=fl=w),g!=dl&&($.lineCap=dl=g),h!=ul&&$.setLineDash(ul=h)}function ii(u,d,h,g){
d!=Wo&&($.fillStyle=Wo=d),u!=ml&&($.font=ml=u),h!=pl&&($.textAlign=pl=h),g!=hl&&($.textBaseline=hl=g)}function $l(u,d,h,g,_=0){if(g.length>0&&u.auto(o,ks)&&(d==null||d.min==null)){let w=Me(pt,0),k=Me(
ht,g.length-1),x=h.min==null?Oh(g,w,k,_,u.distr==3):[h.min,h.max];u.min=gn(u.min,h.min=x[0]),u.max=Lt(u.max,h.max=x[1])}}let ci={min:null,max:null};function pm(){for(let g in M){let _=M[g];K[g]==null&&
(_.min==null||K[R]!=null&&_.auto(o,ks))&&(K[g]=ci)}for(let g in M){let _=M[g];K[g]==null&&_.from!=null&&K[_.from]!=null&&(K[g]=ci)}K[R]!=null&&Bo(!0);let u={};for(let g in K){let _=K[g];if(_!=null){let w=u[g]=
us(M[g],Dh);if(_.min!=null)it(w,_);else if(g!=R||s==2)if(xt==0&&w.from==null){let k=w.range(o,null,null,g);w.min=k[0],w.max=k[1]}else w.min=De,w.max=-De}}if(xt>0){v.forEach((g,_)=>{if(s==1){let w=g.scale,
k=K[w];if(k==null)return;let x=u[w];if(_==0){let E=x.range(o,x.min,x.max,w);x.min=E[0],x.max=E[1],pt=$n(x.min,t[0]),ht=$n(x.max,t[0]),ht-pt>1&&(t[0][pt]<x.min&&pt++,t[0][ht]>x.max&&ht--),g.min=fn[pt],
g.max=fn[ht]}else g.show&&g.auto&&$l(x,k,g,t[_],g.sorted);g.idxs[0]=pt,g.idxs[1]=ht}else if(_>0&&g.show&&g.auto){let[w,k]=g.facets,x=w.scale,E=k.scale,[L,F]=t[_],j=u[x],te=u[E];j!=null&&$l(j,K[x],w,L,
w.sorted),te!=null&&$l(te,K[E],k,F,k.sorted),g.min=k.min,g.max=k.max}});for(let g in u){let _=u[g],w=K[g];if(_.from==null&&(w==null||w.min==null)){let k=_.range(o,_.min==De?null:_.min,_.max==-De?null:
_.max,g);_.min=k[0],_.max=k[1]}}}for(let g in u){let _=u[g];if(_.from!=null){let w=u[_.from];if(w.min==null)_.min=_.max=null;else{let k=_.range(o,w.min,w.max,g);_.min=k[0],_.max=k[1]}}}let d={},h=!1;for(let g in u){
let _=u[g],w=M[g];if(w.min!=_.min||w.max!=_.max){w.min=_.min,w.max=_.max;let k=w.distr;w._min=k==3?qn(w.min):k==4?ba(w.min,w.asinh):k==100?w.fwd(w.min):w.min,w._max=k==3?qn(w.max):k==4?ba(w.max,w.asinh):
k==100?w.fwd(w.max):w.max,d[g]=h=!0}}if(h){v.forEach((g,_)=>{s==2?_>0&&d.y&&(g._paths=null):d[g.scale]&&(g._paths=null)});for(let g in d)Fo=!0,bt("setScale",g);Ct&&H.left>=0&&(io=en=!0)}for(let g in K)
K[g]=null}function hm(u){let d=Ta(pt-1,0,xt-1),h=Ta(ht+1,0,xt-1);for(;u[d]==null&&d>0;)d--;for(;u[h]==null&&h<xt-1;)h++;return[d,h]}function $m(){if(xt>0){let u=v.some(d=>d._focus)&&qt!=wn.alpha;u&&($.
globalAlpha=qt=wn.alpha),v.forEach((d,h)=>{if(h>0&&d.show&&(ui(h,!1),ui(h,!0),d._paths==null)){let g=qt;qt!=d.alpha&&($.globalAlpha=qt=d.alpha);let _=s==2?[0,t[h][0].length-1]:hm(t[h]);d._paths=d.paths(
o,h,_[0],_[1]),qt!=g&&($.globalAlpha=qt=g)}}),v.forEach((d,h)=>{if(h>0&&d.show){let g=qt;qt!=d.alpha&&($.globalAlpha=qt=d.alpha),d._paths!=null&&fi(h,!1);{let _=d._paths!=null?d._paths.gaps:null,w=d.points.
show(o,h,pt,ht,_),k=d.points.filter(o,h,w,_);(w||k)&&(d.points._paths=d.points.paths(o,h,pt,ht,k),fi(h,!0))}qt!=g&&($.globalAlpha=qt=g),bt("drawSeries",h)}}),u&&($.globalAlpha=qt=1)}}function ui(u,d){
let h=d?v[u].points:v[u];h._stroke=h.stroke(o,u),h._fill=h.fill(o,u)}function fi(u,d){let h=d?v[u].points:v[u],{stroke:g,fill:_,clip:w,flags:k,_stroke:x=h._stroke,_fill:E=h._fill,_width:L=h.width}=h._paths;
L=qe(L*Pe,3);let F=null,j=L%2/2;d&&E==null&&(E=L>0?"#fff":x);let te=h.pxAlign==1&&j>0;if(te&&$.translate(j,j),!d){let Oe=Bt-L/2,ve=Xt-L/2,pe=Dt+L,Z=un+L;F=new Path2D,F.rect(Oe,ve,pe,Z)}d?gl(x,L,h.dash,
h.cap,E,g,_,k,w):gm(u,x,L,h.dash,h.cap,E,g,_,k,F,w),te&&$.translate(-j,-j)}function gm(u,d,h,g,_,w,k,x,E,L,F){let j=!1;E!=0&&V.forEach((te,Oe)=>{if(te.series[0]==u){let ve=v[te.series[1]],pe=t[te.series[1]],
Z=(ve._paths||Zs).band;no(Z)&&(Z=te.dir==1?Z[0]:Z[1]);let z,ze=null;ve.show&&Z&&Ch(pe,pt,ht)?(ze=te.fill(o,Oe)||w,z=ve._paths.clip):Z=null,gl(d,h,g,_,ze,k,x,E,L,F,z,Z),j=!0}}),j||gl(d,h,g,_,w,k,x,E,L,
F)}let di=fs|Pa;function gl(u,d,h,g,_,w,k,x,E,L,F,j){ai(u,d,h,g,_),(E||L||j)&&($.save(),E&&$.clip(E),L&&$.clip(L)),j?(x&di)==di?($.clip(j),F&&$.clip(F),lr(_,k),rr(u,w,d)):x&Pa?(lr(_,k),$.clip(j),rr(u,
w,d)):x&fs&&($.save(),$.clip(j),F&&$.clip(F),lr(_,k),$.restore(),rr(u,w,d)):(lr(_,k),rr(u,w,d)),(E||L||j)&&$.restore()}function rr(u,d,h){h>0&&(d instanceof Map?d.forEach((g,_)=>{$.strokeStyle=sr=_,$.
stroke(g)}):d!=null&&u&&$.stroke(d))}function lr(u,d){d instanceof Map?d.forEach((h,g)=>{$.fillStyle=Wo=g,$.fill(h)}):d!=null&&u&&$.fill(d)}function bm(u,d,h,g){let _=P[u],w;if(g<=0)w=[0,0];else{let k=_.
_space=_.space(o,u,d,h,g),x=_._incrs=_.incrs(o,u,d,h,g,k);w=Y$(d,h,x,g,k)}return _._found=w}function bl(u,d,h,g,_,w,k,x,E,L){let F=k%2/2;T==1&&$.translate(F,F),ai(x,k,E,L,x),$.beginPath();let j,te,Oe,
ve,pe=_+(g==0||g==3?-w:w);h==0?(te=_,ve=pe):(j=_,Oe=pe);for(let Z=0;Z<u.length;Z++)d[Z]!=null&&(h==0?j=Oe=u[Z]:te=ve=u[Z],$.moveTo(j,te),$.lineTo(Oe,ve));$.stroke(),T==1&&$.translate(-F,-F)}function _m(u){
let d=!0;return P.forEach((h,g)=>{if(!h.show)return;let _=M[h.scale];if(_.min==null){h._show&&(d=!1,h._show=!1,Bo(!1));return}else h._show||(d=!1,h._show=!0,Bo(!1));let w=h.side,k=w%2,{min:x,max:E}=_,
[L,F]=bm(g,x,E,k==0?le:D);if(F==0)return;let j=_.distr==2,te=h._splits=h.splits(o,g,x,E,L,F,j),Oe=_.distr==2?te.map(z=>fn[z]):te,ve=_.distr==2?fn[te[1]]-fn[te[0]]:L,pe=h._values=h.values(o,h.filter(o,
Oe,g,F,ve),g,F,ve);h._rotate=w==2?h.rotate(o,pe,g,F):0;let Z=h._size;h._size=an(h.size(o,pe,g,u)),Z!=null&&h._size!=Z&&(d=!1)}),d}function wm(u){let d=!0;return ri.forEach((h,g)=>{let _=h(o,g,uo,u);_!=
zn[g]&&(d=!1),zn[g]=_}),d}function ym(){for(let u=0;u<P.length;u++){let d=P[u];if(!d.show||!d._show)continue;let h=d.side,g=h%2,_,w,k=d.stroke(o,u),x=h==0||h==3?-1:1,[E,L]=d._found;if(d.label!=null){let At=d.
labelGap*x,Vt=dt((d._lpos+At)*Pe);ii(d.labelFont[0],k,"center",h==2?"top":wu),$.save(),g==1?(_=w=0,$.translate(Vt,dt(Xt+un/2)),$.rotate((h==3?-Hr:Hr)/2)):(_=dt(Bt+Dt/2),w=Vt);let po=uf(d.label)?d.label(
o,u,E,L):d.label;$.fillText(po,_,w),$.restore()}if(L==0)continue;let F=M[d.scale],j=g==0?Dt:un,te=g==0?Bt:Xt,Oe=d._splits,ve=F.distr==2?Oe.map(At=>fn[At]):Oe,pe=F.distr==2?fn[Oe[1]]-fn[Oe[0]]:E,Z=d.ticks,
z=d.border,ze=Z.show?Z.size:0,tt=dt(ze*Pe),_t=dt((d.alignTo==2?d._size-ze-d.gap:d.gap)*Pe),Fe=d._rotate*-Hr/180,nt=O(d._pos*Pe),Ht=(tt+_t)*x,Nt=nt+Ht;w=g==0?Nt:0,_=g==1?Nt:0;let nn=d.font[0],dn=d.align==
1?rs:d.align==2?ha:Fe>0?rs:Fe<0?ha:g==0?"center":h==3?ha:rs,kn=Fe||g==1?"middle":h==2?"top":wu;ii(nn,k,dn,kn);let zt=d.font[1]*d.lineGap,on=Oe.map(At=>O(i(At,F,j,te))),mn=d._values;for(let At=0;At<mn.
length;At++){let Vt=mn[At];if(Vt!=null){g==0?_=on[At]:w=on[At],Vt=""+Vt;let po=Vt.indexOf(`
`)==-1?[Vt]:Vt.split(/\n/gm);for(let Rt=0;Rt<po.length;Rt++){let Ei=po[Rt];Fe?($.save(),$.translate(_,w+Rt*zt),$.rotate(Fe),$.fillText(Ei,0,0),$.restore()):$.fillText(Ei,_,w+Rt*zt)}}}Z.show&&bl(on,Z.filter(
o,ve,u,L,pe),g,h,nt,tt,qe(Z.width*Pe,3),Z.stroke(o,u),Z.dash,Z.cap);let xn=d.grid;xn.show&&bl(on,xn.filter(o,ve,u,L,pe),g,g==0?2:1,g==0?Xt:Bt,g==0?un:Dt,qe(xn.width*Pe,3),xn.stroke(o,u),xn.dash,xn.cap),
z.show&&bl([nt],[1],g==0?1:0,g==0?1:2,g==1?Xt:Bt,g==1?un:Dt,qe(z.width*Pe,3),z.stroke(o,u),z.dash,z.cap)}bt("drawAxes")}function Bo(u){v.forEach((d,h)=>{h>0&&(d._paths=null,u&&(s==1?(d.min=null,d.max=
null):d.facets.forEach(g=>{g.min=null,g.max=null})))})}let ar=!1,_l=!1,xs=[];function vm(){_l=!1;for(let u=0;u<xs.length;u++)bt(...xs[u]);xs.length=0}function Ho(){ar||(zh(mi),ar=!0)}function km(u,d=!1){
ar=!0,_l=d,u(o),mi(),d&&xs.length>0&&queueMicrotask(vm)}o.batch=km;function mi(){if(ll&&(pm(),ll=!1),Fo&&(am(),Fo=!1),tr){if(Ue(b,rs,je),Ue(b,"top",ut),Ue(b,Js,le),Ue(b,Qs,D),Ue(y,rs,je),Ue(y,"top",ut),
Ue(y,Js,le),Ue(y,Qs,D),Ue(m,Js,Pn),Ue(m,Qs,ro),p.width=dt(Pn*Pe),p.height=dt(ro*Pe),P.forEach(({_el:u,_show:d,_size:h,_pos:g,side:_})=>{if(u!=null)if(d){let w=_===3||_===0?h:0,k=_%2==1;Ue(u,k?"left":"\
top",g-w),Ue(u,k?"width":"height",h),Ue(u,k?"top":"left",k?ut:je),Ue(u,k?"height":"width",k?D:le),xa(u,Mo)}else Qt(u,Mo)}),sr=Wo=cl=fl=dl=ml=pl=hl=ul=null,qt=1,Ms(!0),je!=Lo||ut!=lo||le!=_n||D!=ao){Bo(
!1);let u=le/_n,d=D/ao;if(Ct&&!io&&H.left>=0){H.left*=u,H.top*=d,zo&&Tn(zo,dt(H.left),0,le,D),Vo&&Tn(Vo,0,dt(H.top),le,D);for(let h=0;h<tn.length;h++){let g=tn[h];g!=null&&(jo[h]*=u,Io[h]*=d,Tn(g,an(jo[h]),
an(Io[h]),le,D))}}if(He.show&&!nr&&He.left>=0&&He.width>0){He.left*=u,He.width*=u,He.top*=d,He.height*=d;for(let h in Sl)Ue(Jo,h,He[h])}Lo=je,lo=ut,_n=le,ao=D}bt("setSize"),tr=!1}Pn>0&&ro>0&&($.clearRect(
0,0,p.width,p.height),bt("drawClear"),Y.forEach(u=>u()),bt("draw")),He.show&&nr&&(ir(He),nr=!1),Ct&&io&&(mo(null,!0,!1),io=!1),ue.show&&ue.live&&en&&(kl(),en=!1),c||(c=!0,o.status=1,bt("ready")),ks=!1,
ar=!1}o.redraw=(u,d)=>{Fo=d||!1,u!==!1?Un(R,N.min,N.max):Ho()};function wl(u,d){let h=M[u];if(h.from==null){if(xt==0){let g=h.range(o,d.min,d.max,u);d.min=g[0],d.max=g[1]}if(d.min>d.max){let g=d.min;d.
min=d.max,d.max=g}if(xt>1&&d.min!=null&&d.max!=null&&d.max-d.min<1e-16)return;u==R&&h.distr==2&&xt>0&&(d.min=$n(d.min,t[0]),d.max=$n(d.max,t[0]),d.min==d.max&&d.max++),K[u]=d,ll=!0,Ho()}}o.setScale=wl;
let yl,vl,zo,Vo,pi,hi,Uo,Go,$i,gi,Be,Qe,Vn=!1,St=H.drag,$t=St.x,gt=St.y;Ct&&(H.x&&(yl=ln(ph,y)),H.y&&(vl=ln(hh,y)),N.ori==0?(zo=yl,Vo=vl):(zo=vl,Vo=yl),Be=H.left,Qe=H.top);let He=o.select=it({show:!0,
over:!0,left:0,width:0,top:0,height:0},e.select),Jo=He.show?ln(mh,He.over?y:b):null;function ir(u,d){if(He.show){for(let h in u)He[h]=u[h],h in Sl&&Ue(Jo,h,u[h]);d!==!1&&bt("setSelect")}}o.setSelect=ir;
function xm(u){if(v[u].show)ct&&xa(Ye[u],Mo);else if(ct&&Qt(Ye[u],Mo),Ct){let h=qo?tn[0]:tn[u];h!=null&&Tn(h,-10,-10,le,D)}}function Un(u,d,h){wl(u,{min:d,max:h})}function yn(u,d,h,g){d.focus!=null&&Pm(
u),d.show!=null&&v.forEach((_,w)=>{w>0&&(u==w||u==null)&&(_.show=d.show,xm(w),s==2?(Un(_.facets[0].scale,null,null),Un(_.facets[1].scale,null,null)):Un(_.scale,null,null),Ho())}),h!==!1&&bt("setSeries",
u,d),g&&Os("setSeries",o,u,d)}o.setSeries=yn;function Sm(u,d){it(V[u],d)}function Tm(u,d){u.fill=ge(u.fill||null),u.dir=Me(u.dir,-1),d=d??V.length,V.splice(d,0,u)}function Mm(u){u==null?V.length=0:V.splice(
u,1)}o.addBand=Tm,o.setBand=Sm,o.delBand=Mm;function Om(u,d){v[u].alpha=d,Ct&&tn[u]!=null&&(tn[u].style.opacity=d),ct&&Ye[u]&&(Ye[u].style.opacity=d)}let Cn,Gn,fo,Qo={focus:!0};function Pm(u){if(u!=fo){
let d=u==null,h=wn.alpha!=1;v.forEach((g,_)=>{if(s==1||_>0){let w=d||_==0||_==u;g._focus=d?null:w,h&&Om(_,w?1:wn.alpha)}}),fo=u,h&&Ho()}}ct&&Do&&Et(xu,Ce,u=>{H._lock||(co(u),fo!=null&&yn(null,Qo,!0,at.
setSeries))});function vn(u,d,h){let g=M[d];h&&(u=u/Pe-(g.ori==1?ut:je));let _=le;g.ori==1&&(_=D,u=_-u),g.dir==-1&&(u=_-u);let w=g._min,k=g._max,x=u/_,E=w+(k-w)*x,L=g.distr;return L==3?is(10,E):L==4?Nh(
E,g.asinh):L==100?g.bwd(E):E}function Cm(u,d){let h=vn(u,R,d);return $n(h,t[0],pt,ht)}o.valToIdx=u=>$n(u,t[0]),o.posToIdx=Cm,o.posToVal=vn,o.valToPos=(u,d,h)=>M[d].ori==0?r(u,M[d],h?Dt:le,h?Bt:0):a(u,
M[d],h?un:D,h?Xt:0),o.setCursor=(u,d,h)=>{Be=u.left,Qe=u.top,mo(null,d,h)};function bi(u,d){Ue(Jo,rs,He.left=u),Ue(Jo,Js,He.width=d)}function _i(u,d){Ue(Jo,"top",He.top=u),Ue(Jo,Qs,He.height=d)}let Ss=N.
ori==0?bi:_i,Ts=N.ori==1?bi:_i;function Em(){if(ct&&ue.live)for(let u=s==2?1:0;u<v.length;u++){if(u==0&&Zt)continue;let d=ue.values[u],h=0;for(let g in d)bn[u][h++].firstChild.nodeValue=d[g]}}function kl(u,d){
if(u!=null&&(u.idxs?u.idxs.forEach((h,g)=>{Le[g]=h}):Fh(u.idx)||Le.fill(u.idx),ue.idx=Le[0]),ct&&ue.live){for(let h=0;h<v.length;h++)(h>0||s==1&&!Zt)&&Nm(h,Le[h]);Em()}en=!1,d!==!1&&bt("setLegend")}o.
setLegend=kl;function Nm(u,d){let h=v[u],g=u==0&&ie==2?fn:t[u],_;Zt?_=h.values(o,u,d)??Hn:(_=h.value(o,d==null?null:g[d],u,d),_=_==null?Hn:{_}),ue.values[u]=_}function mo(u,d,h){$i=Be,gi=Qe,[Be,Qe]=H.
move(o,Be,Qe),H.left=Be,H.top=Qe,Ct&&(zo&&Tn(zo,dt(Be),0,le,D),Vo&&Tn(Vo,0,dt(Qe),le,D));let g,_=pt>ht;Cn=De,Gn=null;let w=N.ori==0?le:D,k=N.ori==1?le:D;if(Be<0||xt==0||_){g=H.idx=null;for(let x=0;x<v.
length;x++){let E=tn[x];E!=null&&Tn(E,-10,-10,le,D)}Do&&yn(null,Qo,!0,u==null&&at.setSeries),ue.live&&(Le.fill(g),en=!0)}else{let x,E,L;s==1&&(x=N.ori==0?Be:Qe,E=vn(x,R),g=H.idx=$n(E,t[0],pt,ht),L=B(t[0][g],
N,w,0));let F=-10,j=-10,te=0,Oe=0,ve=!0,pe="",Z="";for(let z=s==2?1:0;z<v.length;z++){let ze=v[z],tt=Le[z],_t=tt==null?null:s==1?t[z][tt]:t[z][1][tt],Fe=H.dataIdx(o,z,g,E),nt=Fe==null?null:s==1?t[z][Fe]:
t[z][1][Fe];if(en=en||nt!=_t||Fe!=tt,Le[z]=Fe,z>0&&ze.show){let Ht=Fe==null?-10:Fe==g?L:B(s==1?t[0][Fe]:t[z][0][Fe],N,w,0),Nt=nt==null?-10:ee(nt,s==1?M[ze.scale]:M[ze.facets[1].scale],k,0);if(Do&&nt!=
null){let nn=N.ori==1?Be:Qe,dn=mt(wn.dist(o,z,Fe,Nt,nn));if(dn<Cn){let kn=wn.bias;if(kn!=0){let zt=vn(nn,ze.scale),on=nt>=0?1:-1,mn=zt>=0?1:-1;mn==on&&(mn==1?kn==1?nt>=zt:nt<=zt:kn==1?nt<=zt:nt>=zt)&&
(Cn=dn,Gn=z)}else Cn=dn,Gn=z}}if(en||qo){let nn,dn;N.ori==0?(nn=Ht,dn=Nt):(nn=Nt,dn=Ht);let kn,zt,on,mn,xn,At,Vt=!0,po=Mt.bbox;if(po!=null){Vt=!1;let Rt=po(o,z);on=Rt.left,mn=Rt.top,kn=Rt.width,zt=Rt.
height}else on=nn,mn=dn,kn=zt=Mt.size(o,z);if(At=Mt.fill(o,z),xn=Mt.stroke(o,z),qo)z==Gn&&Cn<=wn.prox&&(F=on,j=mn,te=kn,Oe=zt,ve=Vt,pe=At,Z=xn);else{let Rt=tn[z];Rt!=null&&(jo[z]=on,Io[z]=mn,Eu(Rt,kn,
zt,Vt),Pu(Rt,At,xn),Tn(Rt,an(on),an(mn),le,D))}}}}if(qo){let z=wn.prox,ze=fo==null?Cn<=z:Cn>z||Gn!=fo;if(en||ze){let tt=tn[0];tt!=null&&(jo[0]=F,Io[0]=j,Eu(tt,te,Oe,ve),Pu(tt,pe,Z),Tn(tt,an(F),an(j),le,
D))}}}if(He.show&&Vn)if(u!=null){let[x,E]=at.scales,[L,F]=at.match,[j,te]=u.cursor.sync.scales,Oe=u.cursor.drag;if($t=Oe._x,gt=Oe._y,$t||gt){let{left:ve,top:pe,width:Z,height:z}=u.select,ze=u.scales[j].
ori,tt=u.posToVal,_t,Fe,nt,Ht,Nt,nn=x!=null&&L(x,j),dn=E!=null&&F(E,te);nn&&$t?(ze==0?(_t=ve,Fe=Z):(_t=pe,Fe=z),nt=M[x],Ht=B(tt(_t,j),nt,w,0),Nt=B(tt(_t+Fe,j),nt,w,0),Ss(gn(Ht,Nt),mt(Nt-Ht))):Ss(0,w),
dn&&gt?(ze==1?(_t=ve,Fe=Z):(_t=pe,Fe=z),nt=M[E],Ht=ee(tt(_t,te),nt,k,0),Nt=ee(tt(_t+Fe,te),nt,k,0),Ts(gn(Ht,Nt),mt(Nt-Ht))):Ts(0,k)}else Tl()}else{let x=mt($i-pi),E=mt(gi-hi);if(N.ori==1){let te=x;x=E,
E=te}$t=St.x&&x>=St.dist,gt=St.y&&E>=St.dist;let L=St.uni;L!=null?$t&&gt&&($t=x>=L,gt=E>=L,!$t&&!gt&&(E>x?gt=!0:$t=!0)):St.x&&St.y&&($t||gt)&&($t=gt=!0);let F,j;$t&&(N.ori==0?(F=Uo,j=Be):(F=Go,j=Qe),Ss(
gn(F,j),mt(j-F)),gt||Ts(0,k)),gt&&(N.ori==1?(F=Uo,j=Be):(F=Go,j=Qe),Ts(gn(F,j),mt(j-F)),$t||Ss(0,w)),!$t&&!gt&&(Ss(0,0),Ts(0,0))}if(St._x=$t,St._y=gt,u==null){if(h){if(Ci!=null){let[x,E]=at.scales;at.
values[0]=x!=null?vn(N.ori==0?Be:Qe,x):null,at.values[1]=E!=null?vn(N.ori==1?Be:Qe,E):null}Os($a,o,Be,Qe,le,D,g)}if(Do){let x=h&&at.setSeries,E=wn.prox;fo==null?Cn<=E&&yn(Gn,Qo,!0,x):Cn>E?yn(null,Qo,!0,
x):Gn!=fo&&yn(Gn,Qo,!0,x)}}en&&(ue.idx=g,kl()),d!==!1&&bt("setCursor")}let Jn=null;Object.defineProperty(o,"rect",{get(){return Jn==null&&Ms(!1),Jn}});function Ms(u=!1){u?Jn=null:(Jn=y.getBoundingClientRect(),
bt("syncRect",Jn))}function wi(u,d,h,g,_,w,k){H._lock||Vn&&u!=null&&u.movementX==0&&u.movementY==0||(xl(u,d,h,g,_,w,k,!1,u!=null),u!=null?mo(null,!0,!0):mo(d,!0,!1))}function xl(u,d,h,g,_,w,k,x,E){if(Jn==
null&&Ms(!1),co(u),u!=null)h=u.clientX-Jn.left,g=u.clientY-Jn.top;else{if(h<0||g<0){Be=-10,Qe=-10;return}let[L,F]=at.scales,j=d.cursor.sync,[te,Oe]=j.values,[ve,pe]=j.scales,[Z,z]=at.match,ze=d.axes[0].
side%2==1,tt=N.ori==0?le:D,_t=N.ori==1?le:D,Fe=ze?w:_,nt=ze?_:w,Ht=ze?g:h,Nt=ze?h:g;if(ve!=null?h=Z(L,ve)?i(te,M[L],tt,0):-10:h=tt*(Ht/Fe),pe!=null?g=z(F,pe)?i(Oe,M[F],_t,0):-10:g=_t*(Nt/nt),N.ori==1){
let nn=h;h=g,g=nn}}E&&(d==null||d.cursor.event.type==$a)&&((h<=1||h>=le-1)&&(h=So(h,le)),(g<=1||g>=D-1)&&(g=So(g,D))),x?(pi=h,hi=g,[Uo,Go]=H.move(o,h,g)):(Be=h,Qe=g)}let Sl={width:0,height:0,left:0,top:0};
function Tl(){ir(Sl,!1)}let yi,vi,ki,xi;function Si(u,d,h,g,_,w,k){Vn=!0,$t=gt=St._x=St._y=!1,xl(u,d,h,g,_,w,k,!0,!1),u!=null&&(Et(ga,va,Ti,!1),Os(vu,o,Uo,Go,le,D,null));let{left:x,top:E,width:L,height:F}=He;
yi=x,vi=E,ki=L,xi=F}function Ti(u,d,h,g,_,w,k){Vn=St._x=St._y=!1,xl(u,d,h,g,_,w,k,!1,!0);let{left:x,top:E,width:L,height:F}=He,j=L>0||F>0,te=yi!=x||vi!=E||ki!=L||xi!=F;if(j&&te&&ir(He),St.setScale&&j&&
te){let Oe=x,ve=L,pe=E,Z=F;if(N.ori==1&&(Oe=E,ve=F,pe=x,Z=L),$t&&Un(R,vn(Oe,R),vn(Oe+ve,R)),gt)for(let z in M){let ze=M[z];z!=R&&ze.from==null&&ze.min!=De&&Un(z,vn(pe+Z,z),vn(pe,z))}Tl()}else H.lock&&
(H._lock=!H._lock,mo(d,!0,u!=null));u!=null&&(Ro(ga,va),Os(ga,o,Be,Qe,le,D,null))}function Am(u,d,h,g,_,w,k){if(H._lock)return;co(u);let x=Vn;if(Vn){let E=!0,L=!0,F=10,j,te;N.ori==0?(j=$t,te=gt):(j=gt,
te=$t),j&&te&&(E=Be<=F||Be>=le-F,L=Qe<=F||Qe>=D-F),j&&E&&(Be=Be<Uo?0:le),te&&L&&(Qe=Qe<Go?0:D),mo(null,!0,!0),Vn=!1}Be=-10,Qe=-10,Le.fill(null),mo(null,!0,!0),x&&(Vn=x)}function Mi(u,d,h,g,_,w,k){H._lock||
(co(u),il(),Tl(),u!=null&&Os(Su,o,Be,Qe,le,D,null))}function Oi(){P.forEach(Z$),al(o.width,o.height,!0)}Oo(zr,as,Oi);let Ko={};Ko.mousedown=Si,Ko.mousemove=wi,Ko.mouseup=Ti,Ko.dblclick=Mi,Ko.setSeries=
(u,d,h,g)=>{let _=at.match[2];h=_(o,d,h),h!=-1&&yn(h,g,!0,!1)},Ct&&(Et(vu,y,Si),Et($a,y,wi),Et(ku,y,u=>{co(u),Ms(!1)}),Et(xu,y,Am),Et(Su,y,Mi),Ca.add(o),o.syncRect=Ms);let cr=o.hooks=e.hooks||{};function bt(u,d,h){
_l?xs.push([u,d,h]):u in cr&&cr[u].forEach(g=>{g.call(null,o,d,h)})}(e.plugins||[]).forEach(u=>{for(let d in u.hooks)cr[d]=(cr[d]||[]).concat(u.hooks[d])});let Pi=(u,d,h)=>h,at=it({key:null,setSeries:!1,
filters:{pub:Fu,sub:Fu},scales:[R,v[1]?v[1].scale:null],match:[Du,Du,Pi],values:[null,null]},H.sync);at.match.length==2&&at.match.push(Pi),H.sync=at;let Ci=at.key,Ml=Rf(Ci);function Os(u,d,h,g,_,w,k){
at.filters.pub(u,d,h,g,_,w,k)&&Ml.pub(u,d,h,g,_,w,k)}Ml.sub(o);function Rm(u,d,h,g,_,w,k){at.filters.sub(u,d,h,g,_,w,k)&&Ko[u](null,d,h,g,_,w,k)}o.pub=Rm;function Lm(){Ml.unsub(o),Ca.delete(o),so.clear(),
Sa(zr,as,Oi),f.remove(),Ce?.remove(),bt("destroy")}o.destroy=Lm;function Ol(){bt("init",e,t),li(t||e.data,!1),K[R]?wl(R,K[R]):il(),nr=He.show&&(He.width>0||He.height>0),io=en=!0,al(e.width,e.height)}return v.
forEach(si),P.forEach(mm),n?n instanceof HTMLElement?(n.appendChild(f),Ol()):n(o,Ol):Ol(),o}kt.assign=it;kt.fmtNum=Da;kt.rangeNum=Vr;kt.rangeLog=Jr;kt.rangeAsinh=La;kt.orient=Co;kt.pxRatio=Pe;kt.join=
Hh;kt.fmtDate=ja,kt.tzDate=e$;kt.sync=Rf;{kt.addGap=F$,kt.clipGaps=Yr;let e=kt.paths={points:If};e.linear=Bf,e.stepped=j$,e.bars=I$,e.spline=B$}var Uf=150,hs=[.001,.01,.1,1,10,60,600,3600,21600,86400,604800],$s=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function Mn(e){let{title:t,times:n,lines:o,format:s,log:r}=e,
a=_e(null),i=_e(void 0),c=_e(e),[f,p]=G(null);c.current=e,We(()=>{let m=a.current,b=new kt({...X$(()=>c.current,p),width:m.clientWidth,height:Uf},[[]],m);i.current=b;let y=new ResizeObserver(()=>b.setSize(
{width:m.clientWidth,height:Uf})),T=()=>b.redraw(!1,!0);return y.observe(m),addEventListener("theme",T),document.fonts.ready.then(T),()=>{y.disconnect(),removeEventListener("theme",T),b.destroy()}},[]),
We(()=>{let m=o.map(({values:b})=>r?b.map(y=>y===null?y:Math.max(y,hs[0])):b);i.current?.setData([n,...m])},[n]);let $=({values:m})=>(f===null?m.findLast(b=>b!==null):m[f])??null;return l`<section class="card plot">
		<header>
			<h2>${t}</h2>
			<div class="aside">${f!==null&&n[f]?Ee(n[f]):xr()}</div>
		</header>
		<div class="legend">
			${o.map(m=>l`
				<span class="key ${m.colour}">${m.label} <b>${s($(m))}</b></span>
			`)}
		</div>
		<div class="canvas" ref=${a} role="img" aria-label="${t}, over time"></div>
	</section>`}function X$(e,t){let{lines:n,log:o,tick:s}=e(),r={stroke:()=>$s("muted"),font:"11px Inter, sans-serif",ticks:{show:!1}};return{legend:{show:!1},padding:[12,16,0,0],cursor:{y:!1,drag:{x:!1},
sync:{key:"time"},points:{size:6}},scales:{y:o?{distr:3,range:(i,c,f)=>{let p=Math.min(hs.findLastIndex(m=>m<=(c??.01)),hs.length-2),$=hs.find((m,b)=>b>p&&m>=(f??1))??f;return[hs[Math.max(p,0)],$]}}:{
range:(i,c,f)=>[0,Math.max((f??0)*1.1,4)]}},axes:[{...r,size:26,space:70,grid:{show:!1},values:(i,c,f,p,$)=>c.map(m=>$>=86400||As(m)==="00:00"?dc(m):As(m))},{...r,size:60,space:28,grid:{stroke:()=>$s(
"line"),width:1},values:(i,c)=>c.map(f=>f===null?"":s(f)),...o&&{splits:(i,c,f,p)=>hs.filter($=>$>=f&&$<=p),filter:(i,c)=>c}}],series:[{},...n.map(i=>({width:1.5,stroke:()=>$s(i.colour),dash:i.dashed?
[4,4]:void 0,fill:i.filled?()=>`${$s(i.colour)}1f`:void 0,points:{show:!1,size:3,fill:()=>$s(i.colour),filter:eg}}))],hooks:{setCursor:[i=>t(i.cursor.idx??null)],draw:[i=>tg(i,e().marks)]}}}function eg(e,t){
let n=Array.from(e.data[t]??[]);return n.flatMap((o,s)=>o!==null&&(n[s-1]??n[s+1]??null)===null?[s]:[])}function tg(e,t){let{ctx:n,bbox:o}=e,s=kt.pxRatio;n.save(),n.strokeStyle=n.fillStyle=$s("muted"),
n.lineWidth=s,n.font=`${10*s}px Inter, sans-serif`,n.textAlign="center",n.textBaseline="bottom",n.setLineDash([2*s,3*s]);let r=-1/0;for(let{at:a,kind:i}of t){let c=Math.min(Math.round(e.valToPos(a,"x",
!0)),o.left+o.width);if(!(c>=o.left))continue;n.beginPath(),n.moveTo(c,o.top),n.lineTo(c,o.top+o.height),n.stroke();let f=Math.max(c,o.left+14*s);f-r>40*s&&n.fillText(i,r=f,o.top)}n.restore()}var Gf=[["hour","Hour"],["day","Day"],["week","Week"]];function In(e){return Gf.some(([t])=>t===e.range)?e.range:"hour"}function Wn({range:e}){return l`<${Yn} label="Time range" options=${Gf} param="range" value=${e} />`}
function gs(e,t){return W(he("history",{range:e,...t}),e==="hour"?Re*2:ot)}function tl(e,t){if(!e)return null;let n=e[t].slice(-1-Math.ceil(60/e.step),-1).filter(o=>o!==null);return n.length?n.reduce(
(o,s)=>o+s)*60/(n.length*e.step):null}var ng=30;function Ua(e,t){return Math.max(Math.min(e.findIndex(n=>n!==null)-1,t-ng),0)}function Ga({from:e,step:t},n){let o=Gt()-(e+(n.length-1)*t),s=n.length-+(o<
30),r=Ua(n,s),a=c=>(c??[]).slice(r,s),i=c=>a(c.map((f,p)=>f===null?f:f*60/(p===c.length-1?Math.min(o,t):t)));return{times:a(n).map((c,f)=>e+(r+f)*t),cut:a,perMinute:i}}function Jf(e){let{times:t,cut:n,
perMinute:o}=Ga(e,e.pushed);return{times:t,pushed:o(e.pushed),done:o(e.done),failed:o(e.failed),postponed:o(e.postponed),waiting:n(e.waiting),wait_p50:n(e.wait_p50),wait_p95:n(e.wait_p95),run_p50:n(e.
run_p50),run_p95:n(e.run_p95)}}function bs({history:e,backlog:t=!0}){let{data:n}=e,o=wt(()=>n&&Jf(n),[n]);if(!n||!o)return l`<div class="plots absent"><${se} of=${e} /></div>`;if(!n.tracked)return l`<${q}>
			<${ne} title="No history">
				Nothing has happened here lately, or it is not among the 200 busiest, which have a history of their own.
			<//>
		<//>`;let s={times:o.times,marks:n.marks,format:yt,tick:An},r=[{label:"Pushed",colour:"faint",values:o.pushed},{label:"Completed",colour:"accent",values:o.done,filled:!0},{label:"Failed",colour:"bad",
values:o.failed},...o.postponed.some(Boolean)?[{label:"Postponed",colour:"warn",values:o.postponed}]:[]],a=[{label:"Ready",colour:"accent",values:o.waiting,filled:!0}];return l`<div class="plots">
		<${Mn} key=${r.length} ...${s} title="Jobs a minute" lines=${r} />
		${t&&l`<${Mn} ...${s} title="Ready jobs" lines=${a} />`}
	</div>`}function _s({history:{data:e}}){let t=wt(()=>e&&Jf(e),[e]);if(!e?.tracked||!t)return null;let n={times:t.times,marks:e.marks,format:we,tick:we,log:!0},o=(s,r)=>[{label:"p95",colour:"faint",values:r},
{label:"p50",colour:"accent",values:s}];return l`<div class="plots">
		<${Mn} ...${n} title="Wait time" lines=${o(t.wait_p50,t.wait_p95)} />
		<${Mn} ...${n} title="Run time" lines=${o(t.run_p50,t.run_p95)} />
	</div>`}var Ja=["concurrency","rate","group_concurrency","group_rate"],Qf=e=>e.endsWith("rate");function Kf(e,t){let n=e[t];return n?typeof n=="string"?n:`${C(n)} at a time${t==="group_concurrency"&&n===1?", \
in order":""}`:"no limit"}function Yf({queue:e}){let{limits:t,configured_limits:n,override_until:o}=e,s=Ja.filter(i=>t[i]||n[i]);if(s.length===0&&!o)return null;let r=s.map(i=>[Is(i),l`<div class="limit">
		<b>${Kf(t,i)}</b>
		${t[i]!==n[i]&&l`<span class="muted">in place of ${Kf(n,i)}</span>`}
		${e.waits_for===i&&l`<${de} tone="accent">Reached<//>`}
	</div>`]);return l`<${q} title="Limits" aside="for the whole cluster">
		<${Jt} rows=${r} />
		${o&&l`<footer>
			<span>The override ends <${me} at=${o} /></span>
			<${st} verb="End override" act=${async()=>(await ke("DELETE",ae("queues",e.queue,"limits")),{text:`The configured limits of ${e.queue} apply again.`})} style="small" />
		</footer>`}
	<//>`}function Zf({queue:{queue:e,limits:t,configured_limits:n}}){let o=async r=>{let a=Ja.filter(c=>r[c]!=="").map(c=>[c,Qf(c)?r[c].replace(/^0$/,""):Number(r[c])]),i=Number(r.for);return await ke("\
POST",ae("queues",e,"limits"),{for:i,...Object.fromEntries(a)}),`The limits of ${e} are changed for ${Xe(i)}.`},s=Ja.map(r=>l`<${Dn} label=${Is(r)}>
		<input name=${r} autocomplete="off" placeholder=${n[r]||"no limit"}
			...${Qf(r)?{}:{type:"number",min:0}}
			defaultValue=${t[r]===n[r]?"":String(t[r]||0)} />
	<//>`);return l`<${Xn} label="Limit…" of=${e} title="Override the limits of ${e}" verb="Override"
			act=${o}>
		<p>
			An empty field stays as configured, and 0 lifts a limit.
			Write a rate as <code>10/s</code>, <code>5/10s</code> or <code>100/m burst 20</code>.
		</p>
		<div class="fields">${s}</div>
		<${Ws} />
	<//>`}function Xf({queue:e}){return l`<${Xn} label="Pause for…" of=${e} title="Pause ${e} for a time" verb="Pause" act=${async n=>(await ke("POST",ae("queues",e,"pause"),{for:Number(n.for)}),`Pause\
d ${e} for ${Xe(Number(n.for))}.`)}>
		<p>What runs now will finish. The queue resumes by itself.</p>
		<${Ws} />
	<//>`}function ed({queue:{paused:e,paused_until:t,held_until:n}}){if(e&&!t)return null;let o=t&&n&&Date.parse(n)>Date.parse(t)?n:t??n;return o&&l`<span class="muted">resumes <${me} at=${o} /></span>`}function nl({pending:e,delayed:t,reserved:n,failed:o,completed:s}){return{ready:e,delayed:t,reserved:n,failed:o,completed:s}}function td({params:e,overview:t}){let n=e.order==="name"?"name":"load",o=sn(
e),s=W(he("queues",{match:e.match,order:n,limit:et,offset:o||""}),Se),r=W("history/queues?range=hour",ot),{data:a}=s,i=[["load","Fullest"],["name","A to Z"]],c=e.match?l`<${ne} title="No queue has such a name">Try a shorter part of it.<//>`:
l`<${Qa} />`;return l`<${ce} title="Queues">
			<${vt} label="Find a queue" value=${e.match} />
			<${Yn} label="Order" param="order" value=${n} options=${i} />
		<//>
		<${q}>
			${!a&&l`<${se} of=${s} />`}
			${a?.total===0&&c}
			${!!a?.total&&l`
				<${Ka} queues=${a.queues} unserved=${t.unserved} hour=${r.data} />
				<${rn} from=${o} total=${a.total} />
			`}
		<//>`}function Qa(){return l`<${ne} title="No queues yet">
		Add a <code>[[worker]]</code> with its queues to pogod.toml, or a <code>[queue.NAME]</code> for remote workers.
		Then push a job.
	<//>`}function ol({queue:e,unserved:t}){if(e.paused)return l`<${de} tone="warn">Paused<//>`;if(t.includes(e.queue))return l`<${de} tone="bad">No worker<//>`;if(e.held_until)return l`<${de} tone="warn">Held<//>`;
let n=e.waits_for;return n&&l`<span class="badge accent" title="Its jobs wait for ${Zn(n)}">
		${Rr(n)}
	</span>`}var nd=e=>e.paused||!!e.held_until;function Ka({queues:e,unserved:t,hour:n,brief:o}){let s=new Map(n?.rows.map(c=>[c.queue,c])),r=(c,f,p)=>({title:c,style:`number w6 ${p}`,cell:$=>l`<${Fn} n=${nl(
$)[f]} href=${S("jobs",{queue:$.queue,state:f})}
			label="${c.toLowerCase()} in ${$.queue}" tone=${f==="failed"?"bad":void 0} />`}),a=c=>{let f=s.get(c.queue);return f&&n?.seconds?yt(f.done*60/n.seconds):fe},i=[{title:"Queue",cell:c=>l`<div class="with-badge">
				<a class="row" href=${S("queue",{name:c.queue})}>${c.queue}</a>
				<${ol} queue=${c} unserved=${t} />
			</div>`},r("Ready","ready",""),!o&&r("Delayed","delayed","medium"),!o&&r("Reserved","reserved","medium"),r("Failed","failed",""),{title:"Oldest wait",style:"number w7 small",cell:c=>c.waiting_since?
Tt(c.waiting_since):l`<span class="faint">${fe}</span>`},!o&&{title:"Completed/min",style:"number w8 large",cell:a},!o&&{title:"Run p95",style:"number w7 large",cell:c=>we(s.get(c.queue)?.run_p95??null)},
!o&&Ze()&&{title:"Actions",style:"buttons w7 medium",cell:c=>l`<${Ls} kind="queues" name=${c.queue} paused=${nd(c)} style="small" />`}];return l`<${Ne} label="Queues" columns=${i} rows=${e}
		id=${c=>c.queue} />`}function od({params:e,overview:t}){let{name:n=""}=e,o=W(ae("queues",n),Se),s=In(e),r=gs(s,{queue:n}),a=eo({queue:n}),{data:i}=o,c=i&&l`
		<${ol} queue=${i} unserved=${t.unserved} /><${ed} queue=${i} />
	`,f=l`<${ce} title=${n} above=${["Queues",S("queues")]} badge=${c}>
		${i&&l`
			<${Ls} kind="queues" name=${n} paused=${nd(i)} />
			${t.limits&&l`<${Xf} queue=${n} /><${Zf} queue=${i} />`}
			<${Wn} range=${s} />
		`}
	<//>`;if(!i)return l`${f}<${se} of=${o} />`;let p=m=>({value:C(nl(i)[m]),href:S("jobs",{queue:n,state:m})}),$=i.waits_for?/pause|hold/.test(i.waits_for)?"a resume":"a limit":"a process";return l`${f}
		<div class="figures">
			<${Te} label="Ready" ...${p("ready")} note="wait for ${$}" />
			<${Te} label="Oldest wait" value=${i.waiting_since?Tt(i.waiting_since):fe}
				note="of those" />
			<${Te} label="Delayed" ...${p("delayed")} note="are not due yet" />
			<${Te} label="Reserved" ...${p("reserved")} note="by workers" />
			<${Te} label="Failed" ...${p("failed")} note="wait for you"
				tone=${i.failed?"bad":void 0} />
			<${Te} label="Completed" ...${p("completed")} note="are kept" />
		</div>
		<div class="restraints"><${Yf} queue=${i} /><${bu} queue=${i} /></div>
		<${bs} history=${r} />
		<${_s} history=${r} />
		<${to} polled=${a} filter=${{queue:n}} />`}var sl=e=>({of:e,jobs:[],scanned:0,total:0,cursor:"",requests:0,searching:!0});function sd(e,t){let n=he("jobs",e),[o,s]=G(sl(n)),r=_e(o),a=_e(new AbortController),i=p=>s(r.current=p);async function c(p,$){
a.current.abort();let{signal:m}=a.current=new AbortController;for(let b=p;b.searching;){try{let y=Math.min($-b.jobs.length,4*et),T=await Sn(he("jobs",{...e,limit:y,cursor:b.cursor??""}),m),O=new Set(b.
jobs.map(v=>v.id)),A=[...b.jobs,...T.jobs.filter(v=>!O.has(v.id))];b={of:n,jobs:A,scanned:b.scanned+T.scanned,total:T.total,cursor:T.next_cursor,requests:b.requests+1,searching:T.next_cursor!==null&&A.
length<$}}catch(y){b={...r.current,searching:!1,problem:lt(y)}}if(m.aborted)return;i(b)}}We(()=>{i(sl(n));let p=Ql(async($,m)=>{let{jobs:b,requests:y,searching:T,cursor:O,problem:A}=r.current,v=y<=1&&
!T&&(O===null||b.length>=et||!!A),P=Math.max(b.length,Rs().rows??0,et);(m||v&&!Zo(t.current))&&await c(sl(n),P)},Se*1.5);return()=>{p(),a.current.abort()}},[n]);let f=o.of===n?o:sl(n);return Kl(f.searching&&
f.requests===0),{...f,more(){i({...f,searching:!0,problem:void 0}),Sr({rows:f.jobs.length+et}),c(r.current,f.jobs.length+et)},stop(){a.current.abort(),i({...r.current,searching:!1})}}}var og={q:"Anywhere",id:"Id",name_contains:"Name",name:"Whole name",tag:"Tag",group:"Group",text:"Payload",error:"Error"};function rd({params:e,overview:t}){let{queue:n,state:o,reason:s,group:r}=e,a=Object.
keys(e).filter(P=>P!=="queue"&&P!=="state"),{data:i}=W(n?ae("queues",n):"",Se),c=n?i?.queue===n&&nl(i):t.jobs,f=o==="failed"&&!s&&da(e),p=da(e)?{...e,state:""}:{queue:n,reason:s},$=eo(f||s?p:void 0),m=_e(
null),b=sd(e,m),y=pn($.data?.reasons.find(({key:P})=>P===s)?.label??""),T=qr(e,y).filter(({key:P})=>P!=="state"),O=n&&i&&l`<${ol} queue=${i} unserved=${t.unserved} />`,A=a.length===0&&c,v=b.jobs.some(
P=>P.waits_for==="group_hold");return l`<${ce} title="Jobs" above=${n&&[n,S("queue",{name:n})]} badge=${O}>
			${n&&r&&t.limits&&l`<${pa} queue=${n} group=${r} held=${v} />`}
			<${$u} filter=${e} reason=${y} />
		<//>
		<${sg} queue=${n} />
		<${fu} filter=${e} reloadedAt=${t.reloaded_at} />
		${T.length>0&&l`<div class="chips">
			${T.map(({key:P,label:M,value:V})=>l`<a class="chip" href=${xe({[P]:""})} title=${V}>
				<span class="unseen">Remove the filter </span>
				<span class="muted">${M}</span>
				<bdi>${V}</bdi>
				<${jt} name="close" />
			</a>`)}
		</div>`}
		<nav class="tabs" aria-label="States">
			<a href=${xe({state:"",reason:""})} aria-current=${!o}>
				All <span>${A&&C(Object.values(A).reduce((P,M)=>P+M))}</span>
			</a>
			${Object.entries(Ln).map(([P,M])=>l`
				<a aria-current=${P===o} href=${xe({state:P,reason:P==="failed"?s:""})}>
					${M} <span>${A&&C(A[P])}</span>
				</a>
			`)}
		</nav>
		${f&&($.data?.reasons.length??0)>1&&l`
			<${to} polled=${$} filter=${e} most=${4} />
		`}
		<div ref=${m}><${lg} results=${b} state=${o} narrowed=${a.length>0} /></div>`}function sg({queue:e=""}){let[t,n]=G(e),[o,s]=G(!1);Ot(()=>n(e),[e]);let r=W(o?he("queues",{match:t.trim(),order:"load",
limit:20}):"",ot);function a(i){i.preventDefault();let{field:c,words:f}=i.target;Kn(xe({queue:t.trim(),...f.value.trim()&&{[c.value]:f.value.trim()}})),f.value=""}return l`<form class="search" role="search" onSubmit=${a}>
		<input type="search" name="words" aria-label="Search jobs"
			placeholder="Id, name, tag, error, or order: 1234" />
		<select name="field" aria-label="Where to search">
			${Object.entries(og).map(([i,c])=>l`<option value=${i}>${c}</option>`)}
		</select>
		<input list="queues" aria-label="Queue" placeholder="All queues" autocomplete="off" value=${t}
			onInput=${i=>n(i.currentTarget.value)}
			onFocus=${()=>s(!0)} onBlur=${()=>s(!1)} />
		<datalist id="queues">${r.data?.queues.map(i=>l`<option value=${i.queue}></option>`)}</datalist>
		<button>Search</button>
	</form>`}var rg=new Map([["ready","Pushed"],["delayed","Due"],["reserved","Started"],["failed","Failed"],["completed","Ended"]]);function lg({results:e,state:t="",narrowed:n}){let{jobs:o,searching:s,
cursor:r,scanned:a,total:i,requests:c,problem:f}=e,p=[{title:"Job",cell:b=>l`<${ag} job=${b} withState=${!t} />`},{title:"Queue",style:"w9 medium",cell:b=>l`<a class="quiet" href=${xe({queue:b.queue})}>${b.
queue}</a>`},{title:"Attempts",style:"number w6 large muted",cell:b=>l`<span title=${Cr(b)}>${qc(b)}</span>`},{title:rg.get(t)??"When",style:"number w7 muted",cell:b=>Er(b)?"no time-out":l`<${me} at=${b.
ended_at??b.reserved_at??b.due_at??b.pushed_at} />`},Ze()&&t!=="completed"&&{title:"Actions",style:"buttons w9 small",cell:b=>l`<${Fr} job=${b} inRow />`}],$=c>0&&r!==null,m=n?`${J(o.length,"job")} fo\
und in ${C(a)} of ${C(Math.max(i,a))}`:`${C(o.length)} of ${C(i)}`;return l`<${q}>
		${f&&(lt(f).status===404?l`<${ne} title="No queue has this name">
				Look in <a href=${xe({queue:""})}>all queues</a>, or see <a href=${S("queues")}>their names</a>.
			<//>`:l`<${X} tone="bad">${$e(f.message)}<//>`)}
		${n&&$&&l`<div class="searching" role="status">
			<span>${s?"Searching\u2026 ":""}${m}</span>
			<progress aria-label="Searched" value=${Math.min(a/(i||1),1)}></progress>
			<button class="small" onClick=${s?e.stop:e.more}>
				${s?"Stop":"Search on"}
			</button>
		</div>`}
		${o.length>0&&l`
			<${Ne} label="Jobs" columns=${p} rows=${o} id=${b=>b.id} />
			<footer>
				<span>${$?m:J(o.length,"job")}</span>
				${$&&l`
					<button aria-disabled=${s} onClick=${()=>s||e.more()}>Show more</button>
				`}
			</footer>
		`}
		${c===0&&!f&&l`<div class="loading"></div>`}
		${o.length===0&&r===null&&l`<${cg} state=${t} narrowed=${n} />`}
	<//>`}function ag({job:e,withState:t}){let n=wt(()=>Pr(e.payload),[e.payload]),o=e.waits_for&&e.waits_for!=="pause"&&`Waits for ${Zn(e.waits_for)}`;return l`<div class="with-badge">
			<a class="row" href=${ft(e)}>${e.name?l`<${Pt} name=${e.name} />`:e.id}</a>
			${(t||e.stopping||e.stopped)&&l`<${Lr} job=${e} />`}
			${e.original_id!==e.id&&l`<${de}>Retried<//>`}
		</div>
		${e.dead_letter&&l`<p class="muted">Report of a failed job</p>`}
		${n&&l`<p class="arguments">${n}</p>`}
		${e.awaits&&l`<p class="muted"><${zs} awaits=${e.awaits} /></p>`}
		${(e.group||o)&&l`<p class="grouped muted">
			${e.group&&l`<a class="tag" href=${xe({queue:e.queue,group:e.group})} title=${e.group}>
				<span class="muted">Group </span><bdi>${e.group}</bdi>
			</a>`}
			<span>${o}</span>
		</p>`}
		${e.reason&&e.state!=="completed"&&l`
			<p class="reason ${e.state==="failed"?"bad":"muted"}">${pn(e.reason)}</p>
		`}`}var ig=new Map([["ready",["No job is ready","Each job has found a free process."]],["delayed",["No job is delayed","Jobs show here while they wait for their time, their next attempt or a signal."]],
["reserved",["No job is reserved","A job shows here while a worker runs it."]],["failed",["No failed jobs","A job that has used up its attempts is kept here, until you retry or delete it."]],["complet\
ed",["No completed jobs","Each queue keeps its latest ones: max_completed says how many."]]]);function cg({state:e,narrowed:t}){if(t)return l`<${ne} title="No job matches">
			${e?l`Remove a filter, or <a href=${xe({state:"",reason:""})}>look in all states</a>.`:"Remove a filter. Of completed jobs only the latest are kept."}
		<//>`;let[n,o]=ig.get(e)??["No jobs yet","Push one with pogo_queue_push(), or with pogod queue push."];return l`<${ne} title=${n}>${o}<//>`}function id({params:{prefix:e,from:t},overview:n}){return n.locks?l`<${ce} title="Locks"><${vt} label="Name begins with" param="prefix" value=${e} /><//>
		<${ug} />
		<${fg} prefix=${e} from=${t} />`:l`<${ce} title="Locks" />
			<${q}>
				<${ne} title="The cluster's feature level is too low for locks">
					Locks and values need level 2. It rises once all <a href=${S("cluster")}>nodes</a> run this
					version of pogod, and none has <code>feature_level</code> in its pogod.toml.
				<//>
			<//>`}var ld=.9;function ug(){let{data:e}=W("kv",Se);if(!e)return l`<div class="figures absent"></div>`;let{locks:t,values:n,capacity:o,waiters:s,totals:r}=e,a=Object.entries({locks:t,values:n}).map(
([c,f])=>({name:c,share:Math.max(f.keys/o.keys,f.bytes/o.bytes),note:`${Ut(f.bytes)} of ${Ut(o.bytes)}`})),i=`of at most ${An(o.keys)}`;return l`${a.map(({name:c,share:f})=>f>=ld&&l`<${X} tone="warn">
			<b>The space for ${c} is ${Ns(f)} full.</b> When it is full, new ones are refused.
		<//>`)}
		<div class="figures">
			<${Te} label="Locks held" value=${C(t.keys)} note=${i} />
			<${Te} label="Waiting for a lock" value=${C(s)} note="calls on this node" />
			<${Te} label="Locks taken" value=${C(r.acquired)}
				note="so far; ${An(r.forced)} freed by force" />
			<${Te} label="Values" value=${C(n.keys)} note=${i} />
			${a.map(({name:c,share:f,note:p})=>l`<${Te} label="Space used by ${c}"
				value=${Ns(f)} note=${p} tone=${f>=ld?"warn":void 0} />`)}
		</div>`}function fg({prefix:e,from:t}){let n=W(he("locks",{prefix:e,cursor:t,limit:et}),Se),o=ts();if(!n.data)return l`<${q}><${se} of=${n} /><//>`;let{locks:s,cursor:r,now:a}=n.data,i=[{title:"Lock",
style:"lock",cell:({name:c})=>l`<${pg} name=${c} />`},{title:"Holder",style:"holder",cell:({name:c,origin:f,node:p,owner:$,holder:m})=>l`<${hg} origin=${f} />
				<p class="muted" title="Owner ${$}">on <bdi>${o(p)}</bdi>, owner <bdi>${$}</bdi></p>
				<${$g} state=${m} name=${c} />`},Ya("Held for","w7",({since:c})=>l`
			<time datetime=${c} title="Since ${Ee(I(c))}">${Tt(c)}</time>
		`),Ya("Expires","w9",c=>l`<${gg} lock=${c} at=${a} />`),Ya("Fence","w8 muted",({fence:c})=>l`<span title="Fencing number ${c}">${c}</span>`),Ze()&&{title:"Actions",style:"buttons w6",cell:c=>l`<${bg} lock=${c} />`}];
return l`<div class="locks"><${q}>
		${s.length===0?l`<${dg} prefix=${e} paged=${!!(t||r)} />`:l`<${Ne} label="Locks" columns=${i} rows=${s}
				id=${c=>c.name} />`}
		${(t||r)&&l`<footer>
			<span>In the order of their names</span>
			<div class="actions">
				${t&&l`<a class="button" href=${xe({from:""})}>First</a>`}
				${r&&l`<a class="button" href=${xe({from:r})}>Next</a>`}
			</div>
		</footer>`}
	<//></div>`}function Ya(e,t,n){return{title:e,style:`number ${t}`,cell:o=>l`<p class="repeated">${e}</p>${n(o)}`}}function dg({prefix:e,paged:t}){return t?l`<${ne} title="No lock on this page">They were released, or have expired.<//>`:
e?l`<${ne} title="No lock name begins with that">
			Upper and lower case differ, and Laravel's names begin with the prefix of its cache.
			See <a href=${xe({prefix:""})}>all locks</a>.
		<//>`:l`<${ne} title="No lock is held">
		Take one with <code>pogo_lock_acquire()</code>, or with <code>Cache::lock()</code> on one of pogod's cache
		stores. It shows here until it is released or expires.
	<//>`}var cd="laravel_unique_job:",mg=[[cd,"Unique job"],["laravel-queue-overlap:","Job without overlapping"],["framework/schedule-","Scheduled task"]];function pg({name:e}){let[t,n]=mg.find(([s])=>e.
includes(s))??[];if(!t)return l`<bdi>${rl(e)}</bdi>`;let o=e.slice(0,e.indexOf(t)+t.length);return l`<bdi><span class="muted">${rl(o)}</span>${rl(e.slice(o.length))}</bdi>
		<a class="tag" href=${xe({prefix:o,from:""})}>${n}</a>`}function rl(e){return e.match(/[^:/\\]*[:/\\]*/g)?.map(t=>l`${t}<wbr />`)}function hg({origin:e}){if(!e)return l`<span class="muted">Not recorded</span>`;
let{kind:t,name:n,id:o}=e,s=t==="job"?ft(e):t==="schedule"&&S("schedule",{name:n}),r=l`<${Pt} name=${n||o} />`;return l`<div title=${n}>
		<span class="muted">${t==="api"?"API":t[0].toUpperCase()+t.slice(1)} </span>
		${s?l`<a href=${s}>${r}</a>`:r}
	</div>`}var ad={running:{text:"Still runs",tone:"good",hint:"What took this lock has not ended."},ended:{text:"Has ended",tone:"warn",hint:"It did not release the lock. That may be intended, as for a\
 unique job that waits."},unknown:{text:"Not known if it runs",tone:"calm",hint:"Its node does not answer, or cannot see it: a page of php-fpm, a remote worker, or an HTTP client."}};function $g({state:e="\
unknown",name:t}){let{text:n,tone:o,hint:s}=ad[e]??ad.unknown,r=e==="ended"&&t.includes(cd);return l`<p class="holder-state" title=${s}><${de} tone=${r?"calm":o}>${n}<//></p>`}function gg({lock:{expires_in:e,
tied:t},at:n}){let o=I(n)+(e??0),s=o-Gt()<1?"now":`in ${Xe(o-Gt())}`;return l`${e!==null&&l`<span title=${Ee(o)}>${s}</span>`}
		${e===null&&(t?"with its job":"never")}
		${e!==null&&t&&l`<p class="muted">or with its job</p>`}`}function bg({lock:{name:e,owner:t,fence:n,holder:o}}){let s=async()=>{let a=await ke("POST","locks/force-release",{name:e,fence:n});return a.
ok?{text:"Released the lock."}:a.fence?{text:"The lock has changed hands, and was not released. Look at its new holder.",bad:!0}:{text:"The lock was free already."}},r=l`<b><bdi>${rl(e)}</bdi></b> is held by <bdi>${t}</bdi>.
		${" "}${o==="ended"?"What took it has ended.":"The holder is not stopped, and is not told."}
		${" "}Others can take the lock at once, so the work that it guards may run twice at the same time.`;return l`<${st} verb="Release" of=${e} style="small" act=${s} ask=${["Release this lock?",r]} />`}var _g=["pushed","done","failed","wait_p50","wait_p95","run_p50","run_p95"],ud=({name:e,queue:t})=>e?{name:e}:{queue:t,unnamed:1},fd=e=>W(he("history/names",{range:e}),Re*2),dd=(e,t)=>t?yt(e.done*60/t):
fe,md=({done:e,failed:t})=>t?`${yt(Math.round(t*1e3/(e+t))/10)}%`:fe;function pd({params:e,overview:t}){let n=In(e),o=fd(n),s=_g.find(b=>b===e.order)??"done",r=sn(e),{rows:a=[],other:i=null,seconds:c=0}=o.
data??{},f=a.filter(b=>es(b.name||b.queue,e.match)).sort((b,y)=>(y[s]??-1)-(b[s]??-1));i&&!e.match&&f.push(i);let p=(b,y,T)=>({title:b,order:y,style:`number w7 ${T}`,cell:O=>we(O[y])}),$=[{title:"Name",
cell:b=>b===i?l`<span class="muted">All others</span>`:l`<a class="row"
						href=${S("name",{name:b.name,queue:b.name?"":b.queue,range:e.range})}>
					${b.name?l`<${Pt} name=${b.name} />`:l`<span class="muted">Unnamed in </span>${b.queue}`}
				</a>`},{title:"Completed",order:"done",style:"number w7",cell:b=>C(b.done)},{title:"A minute",style:"number w6 large",cell:b=>dd(b,c)},{title:"Failed",order:"failed",style:"number w6",cell:b=>b===
i?C(b.failed):l`<${Fn} n=${b.failed} tone="bad" label="failed"
					href=${S("jobs",{state:"failed",...ud(b)})} />`},{title:"Share",style:"number w5 large muted",cell:md},p("Wait p50","wait_p50","large"),p("Wait p95","wait_p95","medium"),p("Run p50","run_p50","me\
dium"),p("Run p95","run_p95","small")],m=e.match?"No job has had such a name":`No jobs in the last ${n}`;return l`<${ce} title="Names">
			<${vt} label="Find a name" value=${e.match} />
			<${Wn} range=${n} />
		<//>
		${!t.names&&l`<${X} tone="calm">Jobs get names once all nodes run this version of pogod.<//>`}
		<${q}>
			${!o.data&&l`<${se} of=${o} />`}
			${o.data&&f.length===0&&l`<${ne} title=${m}>
				Push jobs with the option <code>name</code>, and each kind gets a row here.
				Laravel's jobs are named after their class.
			<//>`}
			${f.length>0&&l`
				<${Ne} label="Names" columns=${$} order=${s} rows=${f.slice(r,r+et)}
					id=${b=>`${b.queue} ${b.name}`} />
				<${rn} from=${r} total=${f.length} />
			`}
		<//>`}function hd({params:e}){let{name:t="",queue:n=""}=e,o=ud(e),s=In(e),r=gs(s,o),a=eo(o),{data:i}=fd(s),c=i?.rows.find(p=>p.name===t&&(t||p.queue===n)),f=["Names",S("names",{range:e.range})];return l`<${ce} title=${t||
`Unnamed in ${n}`} above=${f}>
			<a class="button" href=${S("jobs",o)}>Show its jobs</a>
			<${Wn} range=${s} />
		<//>
		<div class="figures">
			<${Te} label="Completed" value=${c?C(c.done):fe}
				note="${c&&i?dd(c,i.seconds):0} a minute"
				href=${S("jobs",{state:"completed",...o})} />
			<${Te} label="Failed" value=${c?C(c.failed):fe}
				note=${c?.failed?`${md(c)} of those that ended`:`in the last ${s}`}
				tone=${c?.failed?"bad":void 0} href=${S("jobs",{state:"failed",...o})} />
			<${Te} label="Wait p50" value=${we(c?.wait_p50??null)} note="half start sooner" />
			<${Te} label="Wait p95" value=${we(c?.wait_p95??null)} note="1 in 20 waits longer" />
			<${Te} label="Run p50" value=${we(c?.run_p50??null)} note="half are quicker" />
			<${Te} label="Run p95" value=${we(c?.run_p95??null)} note="1 in 20 runs longer" />
		</div>
		<${bs} history=${r} backlog=${!1} />
		<${_s} history=${r} />
		<${to} polled=${a} filter=${o} />`}function $d(e){return(e?`last backup ${Xe(e.age_seconds)} ago`:"no backup yet").replaceAll(" ","\xA0")}function*gd(e){e?.overdue&&(yield{tone:"warn",href:S("schedules"),text:`The last good backup is ${Xe(
e.age_seconds)} old.`,advice:"See whether its schedule fails, is paused or was removed."})}var wg={piled_up:"Rows pile up",unswept:"Nobody sweeps it"};function bd({list:e}){if(!e?.total)return null;let{outboxes:t,total:n}=e;return l`<${q} title=${n===1?"Outbox":"Outboxes"} aside="Jobs that wait in a database">
		<ul class="outboxes">${t.map(o=>l`<${yg} key=${o.name} outbox=${o} />`)}</ul>
		${n>t.length&&l`<footer>
			<span>${C(t.length)} of ${C(n)}. <code>pogod outbox ls</code> lists all.</span>
		</footer>`}
	<//>`}function yg({outbox:e}){let{name:t,waiting:n,refused:o,refusal:s,oldest_age:r,swept_ago:a,stale:i,receipts:c,trouble:f}=e,p=[[i?"Were waiting":"Waiting",a===null?fe:C(n)],["Refused",a===null?fe:
C(o)],["Oldest row",r===null?fe:Xe(r)],["Receipts",C(c)]];return l`<li>
		<div>
			<div class="name">
				<bdi>${t}</bdi>
				${f&&l`<${de} tone="warn">${wg[f]??f}<//>`}
			</div>
			<p class="muted"><${vg} outbox=${e} /></p>
		</div>
		<dl>${p.map(([$,m])=>l`<div><dt>${$}</dt><dd>${m}</dd></div>`)}</dl>
		${s&&l`<p class="refusal"><span class="muted">Refused:</span> <bdi>${s}</bdi></p>`}
	</li>`}function vg({outbox:{swept_ago:e,stale:t,sweeper:n}}){return e===null?l`<b>Never swept</b>`:t?l`<b>Not swept for ${Xe(e)}</b>, last by <bdi>${n}</bdi>`:l`Swept ${Xe(e)} ago by <bdi>${n}</bdi>`}
function*_d(e){for(let{name:t,problem:n,advice:o}of e?.outboxes??[])n&&(yield{tone:"warn",text:`Outbox ${t}: ${n}.`,advice:$e(o)})}var kg=[["reload","Since reload"],["1h","Hour"],["24h","Day"],["168h","Week"]],xg=["failed","requests","p50","p95"],wd=5;function yd({params:e}){let{since:t="1h",route:n=""}=e,o=W(he("pages",{since:t,
route:n}),["reload","1h"].includes(t)?Se:ot),{data:s}=o,r=n?["Pages",S("pages",{since:e.since})]:void 0,a=l`<${ce} title=${n||"Pages"} above=${r}>
		${!n&&l`<${vt} label="Find a route" value=${e.match} />`}
		<${Yn} label="Time range" options=${kg} param="since" value=${t} />
	<//>`;return s?l`${a}
		${s.missing.map(({node:i,reason:c})=>l`<${X} tone="warn">
			<b>The pages of node ${i} are missing.</b> ${$e(c)}
		<//>`)}
		<${Td} sums=${s.total} label="Requests" note="since ${Ee(I(s.since))}" />
		<${Sg} pages=${s} params=${e} />
		${s.errors.length>0&&l`<${Tg} errors=${s.errors.filter(i=>xd(i,e))} />`}
		<${Og} range=${Mg(s.since)} route=${n} />
		${s.nodes.length+s.missing.length>1&&l`<${Pg} nodes=${s.nodes} />`}`:l`${a}<${se} of=${o} />`}function vd({pages:e}){if(e.requests===0&&e.failed_since_reload===0)return null;let t=e.missing.length>0?
`${J(e.missing.length,"node is","nodes are")} missing`:`in the last ${e.seconds/60} minutes`;return l`<${Td} sums=${e} label="Pages" note=${t} href=${S("pages")} />`}function*kd({seconds:e,requests:t,
failed:n,failing:o,failed_since_reload:s,worst:r,missing:a}){let i=S("pages",{since:"reload"}),c=`in the last ${e/60} minutes`;if(o>0){let f=o<n?C(o):"All";yield{tone:n>=t/20?"bad":"warn",href:i,text:`${C(
n)} of ${J(t,"page")} failed ${c}.`,advice:`${f} of them since the last reload${r?`, most often ${Za(r)}`:""}.`}}else if(s>0){let f=`${J(s,"page has","pages have")} failed since the last reload.`;yield{
tone:"calm",href:i,text:f,advice:`None has ${c}.`}}else if(n>0){let f=`${J(n,"page")} failed ${c}.`;yield{tone:"calm",href:S("pages"),text:f,advice:"None has since the last reload."}}if(a.length>0){let f=`\
The pages of ${J(a.length,"node")} are not counted here.`;yield{tone:"calm",href:S("pages"),text:f,advice:$e(a[0].reason)}}}var Za=({method:e,route:t})=>`${e} ${t}`,xd=(e,t)=>es(Za(e),t.match),Sd=({failed:e,
requests:t})=>e?Ns(e/t):fe;function Td({sums:e,label:t,note:n,href:o}){return l`<div class="figures four">
		<${Te} label=${t} value=${C(e.requests)} note=${n} href=${o} />
		<${Te} label="Failed pages" value=${C(e.failed)} tone=${e.failed?"bad":void 0}
			note=${e.failed?`${Sd(e)} of them`:"no 5xx"} href=${o} />
		<${Te} label="Page time p50" value=${we(e.p50)} note="half are quicker" href=${o} />
		<${Te} label="Page time p95" value=${we(e.p95)} note="1 in 20 takes longer" href=${o} />
	</div>`}var Md=[{title:"Requests",order:"requests",style:"number w6 small",cell:e=>C(e.requests)},{title:"Failed",order:"failed",style:"number w6",cell:({failed:e})=>e?l`<b class="bad">${C(e)}</b>`:l`<span class="faint">0</span>`},
{title:"Share",style:"number w5 medium muted",cell:Sd},{title:"p50",order:"p50",style:"number w6 medium",cell:e=>we(e.p50)},{title:"p95",order:"p95",style:"number w6",cell:e=>we(e.p95)}];function Od({
route:e}){return l`<a class="row route" href=${xe({route:e.route,match:"",from:""})}>
		<span class="muted">${e.method}</span> <bdi>${e.route}</bdi>
	</a>`}function Sg({pages:{routes:e,other:t},params:n}){let o=xg.find(i=>i===n.order)??"failed",s=sn(n),r=e.filter(i=>xd(i,n)).sort((i,c)=>(c[o]??-1)-(i[o]??-1));t&&!n.match&&r.push({...t,method:"",route:"",
guessed:!1});let a=[{title:"Route",cell:i=>i.route?l`<${Od} route=${i} />`:l`<span class="muted">All others</span>`},...Md];return l`<${q}>
		${r.length===0&&l`<${ne} title=${n.match?"No such route":"No pages in this time"}>
			Each request that PHP answers is counted here. Static files and WebSockets are not.
		<//>`}
		${r.length>0&&l`
			<${Ne} label="Routes" columns=${a} order=${o} rows=${r.slice(s,s+et)}
				id=${i=>`${i.guessed} ${Za(i)}`} />
			<${rn} from=${s} total=${r.length} />
		`}
		${r.some(i=>i.guessed)&&l`<footer>
			<p>Some routes are guessed from paths. A page names its own with <code>pogo_page_route()</code>.</p>
		</footer>`}
	<//>`}function Tg({errors:e}){let[t,n]=G(!1),o=_e(null),s=_e(e);if(Zo(o.current)||(s.current=e),e.length===0)return null;let r=e.length>wd&&l`<button class="link" onClick=${()=>n(!t)}>
		${t?"Show fewer":`Show all ${C(e.length)}`}
	</button>`;return l`<${q} title="Latest errors" aside=${r}>
		<ul class="page-errors" ref=${o}>
			${(t?s.current:s.current.slice(0,wd)).map(a=>l`<li>
				<div>
					<${de} tone="bad">${a.status}${a.status<500&&", cut off"}<//>
					<${Od} route=${a} />
					<span class="muted"><${me} at=${a.at} /> on <bdi>${a.node}</bdi></span>
				</div>
				<p class=${a.message?"":"muted"}>${a.message||"The page gave no reason."}</p>
			</li>`)}
		</ul>
	<//>`}function Mg(e){let t=(Gt()-I(e))/3600;return t>24.5?"week":t>1.05?"day":"hour"}function Og({range:e,route:t}){let n=W(he("history/pages",{range:e,route:t}),e==="hour"?Re*2:ot),{data:o}=n,s=wt(()=>o&&
Ga(o,o.requests),[o]);if(!o||!s)return l`<div class="plots absent"><${se} of=${n} /></div>`;let r={times:s.times,marks:o.marks},a=[{label:"Requests",colour:"accent",values:s.perMinute(o.requests),filled:!0},
{label:"Failed",colour:"bad",values:s.perMinute(o.failed)}],i=[{label:"p95",colour:"faint",values:s.cut(o.p95)},{label:"p50",colour:"accent",values:s.cut(o.p50)}];return l`<div class="plots">
		<${Mn} ...${r} title="Pages a minute" lines=${a} format=${yt} tick=${An} />
		<${Mn} ...${r} title="Page time" lines=${i} format=${we} tick=${we} log />
	</div>`}function Pg({nodes:e}){let t=[{title:"Node",cell:n=>l`<bdi>${n.node}</bdi>`},{title:"Since",style:"number w8 large muted",cell:n=>l`<${me} at=${n.since} />`},...Md.map(n=>({...n,order:void 0}))];
return l`<${q} title="By node">
		<${Ne} label="Pages by node" columns=${t} rows=${e}
			id=${n=>n.node} />
	<//>`}var Eo=e=>e.remote_workers?.total??0;function Pd({params:e}){let t=sn(e),n=he("remote-workers",{match:e.match,limit:et,offset:t||""}),o=W(n,Se),{data:s}=o;return l`<${q} title="Remote workers" aside=${s&&
`${C(s.running)} of ${C(s.total)} busy`}>
		${!s&&l`<${se} of=${o} />`}
		${s?.incomplete&&l`<${X} tone="warn">
			Workers without a job may be missing: a node has not reported all of them.
		<//>`}
		${s?.total===0&&l`<${ne} title="No remote worker${e.match?" has such a name":""}">
			One is listed while it holds a job, and for 30 seconds after its last poll.
		<//>`}
		${!!s?.total&&l`
			<${Cg} workers=${s.workers} />
			<${rn} from=${t} total=${s.total} />
		`}
	<//>`}function Cg({workers:e}){let t=[{title:"Worker and queues",style:"remote-worker",cell:({worker:{name:s,queues:r}})=>l`<bdi>${s}</bdi>
				<p class="muted" title=${r.join(", ")}>${r.join(", ")}</p>`},{title:"Job",cell:s=>l`<${Eg} ...${s} />`},{title:"Running",style:"number w6 small",cell:({job:s})=>s&&Tt(s.since)},{title:"Times out",
style:"number w8 medium",cell:({job:s})=>s&&l`<${me} at=${s.lease_ends_at} />`},Ze()&&{title:"Actions",style:"buttons w7",cell:({worker:s,job:r})=>r&&l`<${Ar} job=${r} worker=${s.name} inRow />`}],n=s=>s.
jobs.length?s.jobs.map(r=>({worker:s,job:r})):[{worker:s}],o=({worker:s,job:r})=>`${r?s.jobs.indexOf(r):0} ${s.name}`;return l`<${Ne} label="Remote workers" columns=${t} rows=${e.flatMap(n)} id=${o} />`}
function Eg({worker:e,job:t}){if(!t)return l`None<p class="muted">polled <${me} at=${e.polled_at} /></p>`;let n=t===e.jobs.at(-1)?e.job_count-e.jobs.length:0;return l`<a href=${ft(t)}>${t.name?l`<${Pt} name=${t.
name} />`:t.id}</a>
		<p class="muted">
			of ${t.queue}${t.attempt>1&&`, attempt ${t.attempt}`}
			${n>0&&`, and ${J(n,"more job")}`}
		</p>`}var Cd={running:["Running","accent"],ok:["Succeeded","good"],failed:["Failed","bad"],cut_off:["Cut off","bad"],unknown:["Result unknown","calm"]},Ed=({id:e})=>S("scheduled-task",{id:e});function Nd({task:e}){
return e.paused?l`<${de} tone="warn">Paused<//>`:e.hanging_since?l`<${de} tone="bad">Hanging<//>`:e.failing_since?l`<${de} tone="bad">Failing<//>`:e.stayed_out_at&&l`<${de} tone="bad">Overdue<//>`}function Ng({
task:{last_run:e,skipped_at:t}}){if(t&&(!e||e.ended_at&&I(t)>I(e.started_at)))return l`Skipped<p class="muted"><${me} at=${t} /></p>`;if(!e)return l`<span class="faint">${fe}</span>`;let[n,o]=Cd[e.outcome];
return l`<span class=${o}>${n}</span><p class="muted"><${me} at=${e.started_at} /></p>`}var Ag=[{title:"Task",cell:e=>l`<div class="with-badge">
				<a class="row" href=${Ed(e)}><${Pt} name=${e.name} /></a>
				<${Nd} task=${e} />
			</div>
			<p class="arguments"><bdi>${e.rule}</bdi></p>
			${e.problem&&l`<p class="arguments"><bdi class="bad">${e.problem}</bdi></p>`}`},{title:"Last run",style:"w8 medium",cell:e=>l`<${Ng} task=${e} />`},{title:"Took",style:"number w6 large",cell:({last_run:e})=>e?.
ended_at?we(e.duration_ms/1e3):fe},{title:"Next",style:"number w8",cell:({next_at:e})=>e&&I(e)<=Gt()?"due":l`<${me} at=${e} />`}];function Xa({schedule:e,params:t}){let n=sn({from:t["tasks-from"]??""}),
o={schedule:e,match:t.task,limit:et,offset:n||""},s=W(he("scheduled-tasks",o),Re),r=s.data;if(!s.problem&&!r?.total&&!t.task)return null;let a=l`<${vt} label="Find a task" param="task" page="tasks-from" value=${t.
task} />`;return l`<${q} title="Scheduled tasks" aside=${a}>
		${!r&&l`<${se} of=${s} />`}
		${r?.total===0&&l`<${ne} title="No scheduled task has such a name" />`}
		${!!r?.total&&l`
			<${Ne} label="Scheduled tasks" columns=${Ag} rows=${r.tasks}
				id=${i=>i.id} />
			<${rn} from=${n} total=${r.total} param="tasks-from" />
		`}
		${r?.full&&l`<footer>
			<span class="warn">pogod lists no more tasks than these. Further ones run, but are not watched.</span>
		</footer>`}
	<//>`}function Ad({params:{id:e=""}}){let t=W(ae("scheduled-tasks",e),Se*2);if(!t.data||t.problem?.status===404)return l`<${ce} title="Scheduled task" above=${["Schedules",S("schedules")]} />
			<${se} of=${t} />`;let{task:n,runs:o}=t.data,s=S("schedule",{name:n.schedule}),r=n.schedule.startsWith("remote/"),a=[["What",n.detail&&l`<code><bdi>${n.detail}</bdi></code>`],["Rule",l`<code><bdi>${n.
rule}</bdi></code>`],["Next",n.next_at&&`${Ee(I(n.next_at))}, ${Rn(n.next_at)}`],["Schedule",r?n.schedule:l`<a href=${s}>${n.schedule}</a>`],["Runs",C(n.runs)],["Failed",n.failed>0&&C(n.failed)],["Han\
ging since",n.hanging_since&&Ee(I(n.hanging_since))],["Failing since",n.failing_since&&Ee(I(n.failing_since))],["Last skipped",n.skipped_at&&`${Rn(n.skipped_at)}: ${n.skip_reason}`]],i=o.find(c=>c.error)??
o.find(c=>c.ended_at);return l`<${ce} title=${n.name} above=${["Schedules",S("schedules")]}
			badge=${l`<${Nd} task=${n} />`}>
			<${Rg} task=${n} />
		<//>
		${n.stayed_out_at&&l`<${X} tone="bad">
			<b>It is overdue: it was due at ${Ee(I(n.stayed_out_at))}, and has not run.</b>${" "}
			${r?"Check that its scheduler runs, and reaches pogod.":l`<a href=${s}>The runs of its schedule</a> may show why.`}
		<//>`}
		<div class="job">
			<${q} title="Runs">
				${o.length===0&&l`<${ne} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${o.length>0&&l`<ol class="timeline">
					${o.map(c=>l`<${Lg} key=${c.started_at} run=${c} open=${c===i} />`)}
				</ol>`}
			<//>
			<div class="stack">
				<${q} title="Details"><${Jt} rows=${a} /><//>
			</div>
		</div>`}function Rg({task:e}){return l`<${st} verb="Forget" act=${async()=>(await ke("DELETE",ae("scheduled-tasks",e.id)),Kn(S("schedules")),{text:`Forgot ${e.name}.`})} ask=${["Forget the runs of t\
his task?","That ends its notice. The task goes on running, and is listed again without its earlier runs.","Keep them"]} />`}function Lg({run:e,open:t}){let[n,o]=Cd[e.outcome];return l`<li class="event-${o}">
		<header>
			<h3>${n} <span class="muted">${e.ended_at&&`after ${we(e.duration_ms/1e3)}`}</span></h3>
			<span class="muted">${Ee(I(e.started_at))}</span>
		</header>
		<${xo} text=${e.error} open=${t} />
		<${Vs} text=${e.output} open=${t} />
	</li>`}function Fg(e){return e.hanging_since?["hangs",`A run began ${Rn(e.hanging_since)}, and has not ended.`]:e.failing_since?["is failing",e.problem]:["is overdue",`It was due ${Rn(e.stayed_out_at??
"")}.`]}function*Rd(e){let{first:t=[],total:n=0}=e??{};for(let o of t){let[s,r]=Fg(o);yield{tone:"warn",href:Ed(o),text:`The scheduled task \u201C${o.name}\u201D ${s}.`,advice:r}}if(n>t.length){let o=`${J(
n-t.length,"more scheduled task has","more scheduled tasks have")} trouble.`;yield{tone:"warn",href:S("schedules"),text:o}}}var Dg=4;function Fd({overview:e}){let t=W("doctor",ot),n=W("notices",ot),[o,s]=G(!1),r=Ig(e,n.data?.open??[],t.data?.findings??[]),a=r.filter(({tone:b})=>b!=="calm"),i=Math.min(Math.max(a.length,2),Dg),
c=a[0]?.tone??"good",f=a.length?`${J(a.length,"thing needs","things need")} attention`:"All is well",p=J(e.nodes.total,"node"),$=J(e.queues.total,"queue"),m=(o?r:r.slice(0,i)).map(({tone:b,text:y,advice:T,
href:O})=>l`<li class=${b}>
		<p>${O?l`<a href=${O}>${y}</a>`:l`<b>${y}</b>`} <span class="muted">${T}</span></p>
	</li>`);return l`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${c}><${jt} name=${c} />${f}</h2>
			<div class="aside">${p} · ${$} · ${qg(e)} · ${$d(e.backup)}</div>
		</header>
		${r.length>0&&l`<ul>${m}</ul>`}
		${r.length>i&&l`<footer>
			<button class="link" onClick=${()=>s(!o)}>
				${o?"Show fewer":jg(a.length-i,r.length-Math.max(a.length,i))}
			</button>
		</footer>`}
	</section>`}function qg(e){let t=J(e.processes.total,"worker process","worker processes");if(Eo(e)===0)return t;let n=J(Eo(e),"remote worker");return e.processes.total>0?`${t} \xB7 ${n}`:n}function jg(e,t){
return`Show ${[e>0&&`${e} more`,t>0&&J(t,"hint")].filter(Boolean).join(", and ")}`}function Ig(e,t,n){let o=[...Wg(e),...gd(e.backup),..._d(e.outboxes),...Rd(e.troubled_tasks),...Bg(e,t),...Hg(e.notes,
n)],s=["bad","warn","calm"];return[...kd(e.pages),...o].sort((r,a)=>s.indexOf(r.tone)-s.indexOf(a.tone))}function*Wg({nodes:e,ready:t,reason:n,names:o}){let s=S("cluster");e.leader?t||(yield{tone:"bad",
href:s,text:"This node is not ready.",advice:$e(n)}):yield{tone:"bad",href:s,text:"The cluster has no leader.",advice:"Nothing can change until most of its voting nodes are up."};let r=e.leader?"The o\
thers go on without it. Start it again, or replace it.":"Start it again.";for(let a of e.down)yield{tone:"bad",href:s,text:`Node ${a} is down.`,advice:r};for(let a of o?e.silent:[])yield{tone:"warn",href:s,
text:`Node ${a} does not answer.`,advice:"It may hang, or be overloaded."}}function*Bg({unserved:e,schedules:t,queues:n,jobs:o},s){for(let r of e)yield{tone:"warn",href:S("queue",{name:r}),text:`No wo\
rker takes the jobs of ${r}.`,advice:"Add the queue to a [[worker]] and reload the configuration, or start a remote worker for it."};for(let r of t.failing)yield{tone:"warn",href:S("schedule",{name:r}),
text:`The schedule ${r} is failing.`,advice:"Its runs show why."};for(let r of t.paused_names)yield{tone:"warn",href:S("schedule",{name:r}),text:`The schedule ${r} is paused.`,advice:"It starts no run\
 until you resume it."};for(let{kind:r,subject:a,text:i}of s){let c={tone:"warn",text:$e(i)};if(r==="wait"&&!e.includes(a)){let f=n.limited.find(({queue:p})=>p===a);yield{...c,href:S(a?"queue":"queues",
{name:a}),advice:f?`Its jobs wait for ${Zn(f.waits_for)}, so more processes would not help.`:"Give it more processes or remote workers, or look for slow jobs."}}else if(r==="failures")yield{...c,href:S(
"jobs",{state:"failed",queue:a}),advice:o.failed?"Mend the cause, then retry them.":"None of them is left."};else if(r==="remote_job_silent")yield{...c,href:S("workers"),advice:"Otherwise a job stays \
reserved until its lease ends."};else if(r==="schedule_missed"){let f=S(a?"schedule":"schedules",{name:a}),$=(a?t.missed.includes(a):t.missed.length>0)?"Back-fill it, if that work is still needed.":"I\
t goes on with its next run.";yield{...c,href:f,advice:$}}}if(o.failed>0){let r=`${J(o.failed,"job has","jobs have")} failed.`;yield{tone:"warn",href:S("jobs",{state:"failed"}),text:r,advice:"Look at \
the reasons, then retry or delete."}}if(n.paused_total===1){let[r]=n.paused;yield{tone:"calm",href:S("queue",{name:r}),text:`The queue ${r} is paused.`,advice:"Its jobs wait until you resume it."}}else if(n.
paused_total>1){let r=n.paused.join(", ")+(n.paused_total>n.paused.length?", \u2026":".");yield{tone:"calm",href:S("queues"),text:`${J(n.paused_total,"queue")} are paused:`,advice:r}}}var Ld=/^(?:member .* cannot be reached|process \d+ is not ready|no worker |\w+ outbox(?:es)? ha)/;
function*Hg(e,t){for(let{check:n,level:o,text:s,advice:r}of t)if(!(o==="ok"||/^queues?\b/.test(n)||n==="failed pages")&&!(Ld.test(s)||r==="do what the line says"))if(n==="node"){let a=s.startsWith("da\
emon ")?S("workers"):void 0;yield{tone:o==="problem"?"bad":"warn",href:a,text:$e(s),advice:$e(r)}}else{let a=`${n[0].toUpperCase()}${n.slice(1)}:`;yield{tone:o==="problem"?"bad":"calm",text:a,advice:`${s}\
. ${$e(r)}`}}for(let n of e.filter(o=>!Ld.test(o))){let[,o=n,s=""]=/^(.{12,}?)[:.] (.*)$/s.exec(n)??[];t.some(r=>r.text.startsWith(o)&&r.text!==n)||(yield{tone:"warn",text:$e(o),advice:$e(s)})}}function Dd({params:e,overview:t}){let n=In(e),o=gs(n),s=W(n==="hour"?"":"history?range=hour",Se*5),r=o.data?.step===10?o.data:s.data,a=W("queues?order=load&limit=6",Se*2),i=eo({}),{jobs:c,oldest:f}=t;
return l`<${ce} title="Overview"><${Wn} range=${n} /><//>
		<${Fd} overview=${t} />
		<div class="figures">
			<${Te} label="Pushed" value=${yt(tl(r,"pushed"))}
				note="jobs a minute" href=${S("names")} />
			<${Te} label="Completed" value=${yt(tl(r,"done"))}
				note="jobs a minute" href=${S("jobs",{state:"completed"})} />
			<${Te} label="Ready" value=${C(c.ready)}
				note="and ${C(c.delayed)} delayed" href=${S("jobs",{state:"ready"})} />
			<${Te} label="Oldest wait" value=${f?Tt(f.since):fe}
				note=${f?`in ${f.queue}`:c.ready?"all are paused or parked":"no job waits"}
				href=${f?S("queue",{name:f.queue}):S("queues")} />
			<${Te} label="Reserved" value=${C(c.reserved)}
				note="on ${zg(t)}" href=${S("workers")} />
			<${Te} label="Failed" value=${C(c.failed)} tone=${c.failed?"bad":void 0}
				note="${yt(tl(r,"failed"))} more a minute" href=${S("jobs",{state:"failed"})} />
		</div>
		<${vd} pages=${t.pages} />
		<${bd} list=${t.outboxes} />
		<${bs} history=${o} />
		<div class="halves">
			<${to} polled=${i} />
			<${q} title="Fullest queues" aside=${l`<a href=${S("queues")}>All queues</a>`}>
				${!a.data&&l`<${se} of=${a} />`}
				${a.data?.total===0&&l`<${Qa} />`}
				${!!a.data?.total&&l`
					<${Ka} queues=${a.data.queues} unserved=${t.unserved} brief />
				`}
			<//>
		</div>
		<${_s} history=${o} />`}function zg(e){let t=J(e.processes.total,"process","processes"),n=Eo(e);return n===0?t:e.processes.total>0?`${t}, ${C(n)} remote`:J(n,"remote worker")}function qd({schedule:{name:e,backfill_from:t,missed_reason:n}}){let{data:o}=W(t?ae("schedules",e,"missed"):"",Re),[s,r]=[o?.slots[0],o?.slots.at(-1)];if(!o||!s||!r)return null;let a=J(o.slots.length,
"run"),i=s===r?`of ${Ee(I(s))}`:`from ${Ee(I(s))} to ${Ee(I(r))}`,c=async()=>{let{ids:$}=await ke("POST",he(ae("schedules",e,"backfill-missed"),{from:s,to:r}));return{text:`Pushed ${J($.length,"job")}\
 of ${e}.`}},f=[`Back-fill ${a} of ${e}?`,`Each run ${i} is pushed now, the oldest first.`,"Cancel"],p=l`<${st} verb="Back-fill ${a}" act=${c} ask=${f} style="primary" />`;return l`<${q} title="Missed runs" aside=${Ze()&&
p}>
		<p class="inside">
			${o.more?"The first ":""}${a} ${i} did not take place: ${n}.${" "}
			<span class="muted">Back-fill only if that work is still needed.</span>
		</p>
	<//>`}var jd=new Map([["ok",["Succeeded","good"]],["failed",["Failed","bad"]],["running",["Running","accent"]],["waiting",["Waiting","calm"]],["stopped",["Stopped","warn"]],["deleted",["Deleted","warn"]]]);
function Id({cron:e,every:t,at:n,timezone:o}){return t?`every ${t.replace(/(?<=[hm])0[ms]/g,"")}`:e?`${e} (${o})`:`once, at ${n} (${o})`}var Wd=e=>!!(e.failing_since||e.refused||e.uncomputable),ei=e=>Wd(
e)||e.troubled_tasks>0;function Bd({schedule:e}){return e.paused?l`<${de} tone="warn">Paused<//>`:Wd(e)?l`<${de} tone="bad">Failing<//>`:ei(e)&&l`<${de} tone="bad">${J(e.troubled_tasks,"task")} in trouble<//>`}
function Hd({schedule:{name:e,queue:t,paused:n},style:o}){return l`<${st} verb="Run now" of=${e} act=${async()=>{let{id:r}=await ke("POST",ae("schedules",e,"run"));return{text:`Pushed the job of ${e}.`,
href:ft({queue:t,id:r})}}} style=${o??"primary"} />
		<${Ls} kind="schedules" name=${e} paused=${n} style=${o} />`}function zd({upcoming:e,name:t}){let n=e?.schedules.find(r=>r.name===t);if(!e||!n)return null;let o=`${n.more?"At least ":""}${J(n.count,
"run")} in the next 24 hours`,s=[...n.quarters].map((r,a)=>r==="1"?`M${a} 0h1v1h-1z`:"").join("");return l`<svg class="day" viewBox="0 0 96 1" preserveAspectRatio="none" role="img" aria-label=${o}>
		<title>${o}</title>
		<path d=${s} />
	</svg>`}function Vd({upcoming:e}){let t=e?[32,64].map(n=>`${As(e.from+n*e.step)} ${xr()}`):[];return l`<span class="hours">${["Now",...t,"+24 h"].map(n=>l`<span>${n}</span>`)}</span>`}function Ud({params:e}){
let t=W("schedules",Re),n=W("schedules/upcoming",ot*4),o=sn(e),s=(t.data?.schedules??[]).filter(c=>es(c.name,e.match)).sort((c,f)=>Number(ei(f)||f.paused)-Number(ei(c)||c.paused)),a=[{title:"Schedule",
cell:c=>l`<div class="with-badge">
					<a class="row" href=${S("schedule",{name:c.name})}>${c.name}</a>
					<${Bd} schedule=${c} />
				</div>
				<p class="arguments">${Id(c)}</p>`},{title:"Last run",style:"w8 large",cell:({last_run:c})=>{let[f,p]=jd.get(c?.outcome??"")??[fe,"faint"];return l`<span class=${p}>${f}</span>
			${c&&l`<p class="muted"><${me} at=${c.ended_at} /></p>`}`}},{title:"Next",style:"number w8",cell:c=>l`<${me} at=${c.next_at} />`},{title:l`<${Vd} upcoming=${n.data} />`,style:"quarter medium",cell:c=>l`<${zd} upcoming=${n.
data} name=${c.name} />`},Ze()&&{title:"Actions",style:"buttons w11 medium",cell:c=>l`<${Hd} schedule=${c} style="small" />`}],i=e.match?"No schedule has such a name":"No schedules yet";return l`<${ce} title="Schedules"><${vt} label="Find a schedule" value=${e.
match} /><//>
		<${q}>
			${!t.data&&l`<${se} of=${t} />`}
			${t.data&&s.length===0&&l`<${ne} title=${i}>
				Add a <code>[[schedule]]</code> to pogod.toml, and run <code>pogod config reload</code>.
			<//>`}
			${s.length>0&&l`
				<${Ne} label="Schedules" columns=${a} rows=${s.slice(o,o+et)}
					id=${c=>c.name} />
				<${rn} from=${o} total=${s.length} />
			`}
		<//>
		<${Xa} params=${e} />`}function Gd({params:e}){let{name:t=""}=e,n=W("schedules",Re),o=W(ae("schedules",t,"history"),Se*2),s=W(`${ae("schedules",t,"next")}?limit=5`,Re),r=W("schedules/upcoming",ot*4),
a=ts(),i=n.data?.schedules.find(b=>b.name===t),c=i&&l`<${Bd} schedule=${i} />`,f=l`<${ce} title=${t} above=${["Schedules",S("schedules")]} badge=${c}>
		${i&&l`<${Hd} schedule=${i} />`}
	<//>`;if(!i)return l`${f}<${se} of=${n.data?o:n} />`;let p=o.data?.runs,$=[["Rule",l`<code>${Id(i)}</code>`],["Queue",l`<a href=${S("jobs",{queue:i.queue})}>${i.queue}</a>`],["Fired",C(i.fired)],["Fa\
iled",i.failed>0&&C(i.failed)],["Failing since",i.failing_since&&Ee(I(i.failing_since))],["Skipped",i.skipped>0&&`${C(i.skipped)}, because a run was not over`],["Missed",i.last_missed_at&&`${C(i.missed)}\
, the last ${Rn(i.last_missed_at)}: ${i.missed_reason}`]],m=s.data?.next.map(b=>[Ee(I(b)),l`<${me} at=${b} />`])??[];return l`${f}
		${(i.refused||i.uncomputable)&&l`<${X} tone="bad">${$e(i.refused||i.uncomputable)}<//>`}
		${i.paused&&l`<${X} tone="warn"><b>This schedule is paused.</b> It starts no run.<//>`}
		<${qd} schedule=${i} />
		${i.tasks>0&&l`<${Xa} schedule=${t} params=${e} />`}
		<div class="job">
			<${q} title="Runs">
				${!p&&l`<${se} of=${o} />`}
				${p?.length===0&&l`<${ne} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${!!p?.length&&l`<ol class="timeline">
					${p.map((b,y)=>l`
						<${Vg} key=${b.job} run=${b} queue=${i.queue} nameOf=${a} open=${y===0} />
					`)}
				</ol>`}
			<//>
			<div class="stack">
				<${q} title="Details"><${Jt} rows=${$} /><//>
				<${q} title="The next 24 hours">
					<div class="inside">
						<${zd} upcoming=${r.data} name=${t} />
						<${Vd} upcoming=${r.data} />
					</div>
					<${Jt} rows=${m} />
					${s.data?.next.length===0&&l`<${ne} title="No further run">
						${i.paused&&"Resume the schedule, and it runs again."}
					<//>`}
				<//>
			</div>
		</div>`}function Vg({run:e,queue:t,open:n,nameOf:o}){let[s,r]=jd.get(e.outcome)??[e.outcome,"calm"],a=e.started_at??e.slot,i=[e.ended_at&&`after ${we(e.duration_ms/1e3)}`,e.node&&`on ${o(e.node)}`,e.
attempts>1&&`at attempt ${e.attempts}`];return l`<li class="event-${r}">
		<header>
			<h3>
				<a class="row" href=${ft({queue:t,id:e.job})}>${s}</a>${" "}
				<span class="muted">${i.filter(Boolean).join(" ")}</span>
			</h3>
			${a&&l`<span class="muted">${Ee(I(a))}</span>`}
		</header>
		${e.outcome!=="ok"&&l`<${xo} text=${e.reason||e.cut_off} open=${n} />`}
		<${Vs} text=${e.output} open=${n} />
	</li>`}var ti=`pogod wanted ${location.pathname}`,Ug=10*6e4;function Gg(e){wo(t=>t.setItem(ti,`${Date.now()} ${e}`))}function Jg(){let[,e,t=""]=/^(\d+) (.*)$/.exec(wo(n=>n.getItem(ti))??"")??[];return wo(n=>n.
removeItem(ti)),Date.now()-Number(e)<Ug?t:""}function Jd({address:{view:e,params:t},onDone:n}){let[o,s]=G({busy:!1,refusal:""});async function r(i){s({busy:!0,refusal:""});try{await ac(i),await n();let c=Jg();
e==="sign-in"&&bo(t.view?`#/${t.view}`:c||S(""))}catch(c){s({busy:!1,refusal:$e(lt(c).message)})}}We(()=>{e!=="sign-in"&&Gg(S(e,t))},[e,t]),We(()=>{e!=="sign-in"||!t.code||(bo(S("sign-in",{view:t.view})),
r({code:t.code}))},[t.code]);function a(i){i.preventDefault();let c=new FormData(i.target).get("token");o.busy||r({token:String(c).trim()})}return l`<main class="alone" aria-busy=${o.busy}>
		<img src=${Xl} alt="" width="36" height="36" />
		<${ce} title="Sign in to pogod" />
		<div role="alert">${o.refusal&&l`<${X} tone="bad">${o.refusal}<//>`}</div>
		${Ve.tokens&&l`<form onSubmit=${a}>
			<label for="token">Token</label>
			<input id="token" name="token" type="password" autocomplete="current-password" placeholder="pogod_…"
				required autofocus />
			<button class="primary" aria-disabled=${o.busy}>Sign in</button>
		</form>`}
		<p class="muted">
			${Ve.tokens?"Or run ":"Run "}<code>pogod dashboard</code> on the node's machine.
			It prints a link that works once.
		</p>
		${!Ve.tokens&&l`<p class="muted">
			For a lasting way in, make a token with <code>pogod admin token</code>.
		</p>`}
		${kr()&&!o.busy&&l`<p><a href=${S("")}>Go on as ${Ve.name}</a></p>`}
	</main>`}var Bn=(...e)=>Object.fromEntries(e.map(t=>[t,null]));function Qg({view:e,params:t}){return new Map([["pages",Bn("since","route","match","order","from")],["jobs",mu],["queues",Bn("match","order","from")],
["names",Bn("match","order","from","range")],["name",Bn(t.name?"name":"queue","range")],["batches",Bn("match","from")],["schedules",Bn("match","from","task","tasks-from")],["workers",Bn("match","from",
"range")],["locks",Bn("prefix","from")],["channels",Bn("app","match")]]).get(e)}function Kg(e){let t=Qg(e);if(!t)return;let n=new URLSearchParams(/\?(.*)$/.exec(location.hash)?.[1]);for(let[o,s]of Object.
entries(e.params)){if(!Object.hasOwn(t,o))return{name:o,why:`is none of ${Object.keys(t).join(", ")}`};if(n.getAll(o).length>1)return{name:o,why:"is given more than once"};if(s==="")return{name:o,why:"\
is empty"};let r=t[o];if(r&&!r.includes(s))return{name:o,why:`must be ${r.join(" or ")}`}}}function Qd({address:e,children:t}){let n=Kg(e);return n?l`<${ce} title="Not understood" />
		<${q}><${ne} title="This address has a filter that is not understood">
			<code><bdi>${n.name}</bdi></code> ${n.why}. Mend the address,${" "}
			<a href=${xe({[n.name]:""})}>leave this filter out</a>, or${" "}
			<a href=${S("")}>begin at the overview</a>.
		<//><//>`:t}var Yg=[{title:"Daemon",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Last exit",style:"medium muted",cell:e=>e.last_exit?Zd(e):fe},{title:"State",style:"w7",cell:Xg},{title:"Process",style:"\
number w6 small muted",cell:({pid:e})=>e||fe},{title:"Up",style:"number w6 small",cell:({started_at:e})=>e?Tt(e):fe},{title:"Restarts",style:"number w6",cell:({restarts:e})=>C(e)}];function Kd({daemons:e=[]}){
return e.length>0&&l`<${q}>
		<${Ne} label="Daemons" columns=${Yg} rows=${e}
			id=${t=>t.name} />
	<//>`}function Yd({nodes:e}){return e.flatMap(t=>{let n=e.length>1?` on ${yo(t)}`:"";return(t.report?.daemons?.filter(s=>s.failing)??[]).map(s=>l`
			<${Zg} key="${t.id} ${s.name}" daemon=${s} where=${n} />
		`)})}function Zg({daemon:e,where:t}){let{name:n,last_output:o}=e;return l`<${q}>
		<${X} tone="bad"><b>Daemon <bdi>${n}</bdi> keeps failing${t}.</b> Last exit ${Zd(e)}<//>
		${o&&l`<${Xo} label="Last output of ${n}${t}">${o}<//>`}
	<//>`}function Xg({state:e,failing:t}){return t?l`<${de} tone="bad">Failing<//>`:e==="running"?l`<${de} tone="good">Running<//>`:l`<${de} tone="warn">${e==="stopping"?"Stopping":"Waiting"}<//>`}function Zd({
last_exit:e,last_exit_at:t}){return l`<${me} at=${t} />: ${e}`}var ws=e=>e.max_processes>e.processes;function Xd(e){return e?[...e.workers.map(t=>({...t,host:`worker/${t.name}`,title:`Worker ${t.name}`})),{...e.web,host:"pages",title:"Pages"},...e.pools.map(t=>({
...t,host:`pool/${t.name}`,title:`Pool ${t.name}`}))].filter(ws):[]}function em({scaling:e,range:t}){let n=W(he("history/processes",{range:t}),t==="hour"?Re*2:ot),{data:o}=n;return o?l`<div class="plots">
		${e.map(s=>l`<${e0} key=${s.host} of=${s} history=${o} />`)}
	</div>`:l`<div class="plots absent"><${se} of=${n} /></div>`}function e0({of:{host:e,title:t,processes:n,max_processes:o},history:s}){let r=wt(()=>{let i=s.hosts.find(({name:$})=>$===e);if(!i)return;
let c=Ua(i.processes,i.processes.length),f=i.processes.map(($,m)=>s.from+m*s.step).slice(c),p=[{label:"Processes",colour:"accent",values:i.processes.slice(c),filled:!0},{label:"Busy",colour:"good",values:i.
busy.slice(c)},{label:"Least",colour:"faint",values:f.map(()=>n),dashed:!0},{label:"Most",colour:"faint",values:f.map(()=>o),dashed:!0}];return{times:f,lines:p}},[s,n,o]),a=i=>Number.isInteger(i)?String(
i):"";return r&&l`<${Mn} ...${r} title=${t} marks=${s.marks} format=${yt} tick=${a} />`}function om({params:e,overview:t}){let n=W("nodes",Se),o=n.data?.nodes,s=Xd(o?.find(c=>c.self)?.report),r=In(e),a=Eo(t)>0||!!e.match,i=a?o?.filter(c=>!t0(c)):o;return l`<${ce} title="Workers">
			${a&&l`<${vt} label="Find a remote worker" value=${e.match} />`}
			${s.length>0&&l`<${Wn} range=${r} />`}
		<//>
		${o&&l`<${Yd} nodes=${o} />`}
		${a&&l`<${Pd} params=${e} />`}
		${!o&&l`<${se} of=${n} />`}
		${i?.map(c=>l`
			${t.nodes.total>1&&l`<h2 class="part">${yo(c)}</h2>`}
			${c.self&&s.length>0&&l`<${em} scaling=${s} range=${r} />`}
			<${n0} key=${c.id} node=${c} withRemote=${a} />
		`)}`}var t0=({report:e})=>!!e&&!e.web.mode&&!e.daemons&&e.workers.length+e.pools.length===0;function n0({node:e,withRemote:t}){let{report:n}=e;if(!n)return l`<${X} tone=${e.up?"warn":"bad"}>
			${e.up?$e(e.error):`Node ${yo(e)} is down.`}
		<//>`;let o=n.workers.filter(i=>i.processes>0),s=o.filter(tm),r=o.filter(i=>!tm(i)),a=n.workers.filter(i=>i.processes===0).flatMap(i=>i.list);return l`
		${s.length===0&&!t&&l`<${q}>
			<${ne} title="No workers here">
				${n.web.mode?l`Add a <code>[[worker]]</code> with a script and its queues to pogod.toml,
						and run <code>pogod config reload</code>. Or start a remote worker.`:l`Start a remote worker, with <code>POGOD_URL</code> and <code>POGOD_TOKEN</code>.`}
			<//>
		<//>`}
		<${nm} workers=${s} />
		<${a0} report=${n} />
		<${nm} workers=${r} />
		<${Kd} daemons=${n.daemons} />
		${a.length>0&&l`<${q} title="Runs of schedules, and other processes">
			<${sm} label="Other processes" list=${a} />
		<//>`}
	`}var tm=({kind:e,sweeper:t})=>e!=="schedule"&&!t;function nm({workers:e}){return l`<div class="workers">
		${e.map(t=>l`<${s0} key=${t.name} worker=${t} />`)}
	</div>`}var o0=new Map([["waiting","Free"],["starting","Starting"],["draining","Stopping"],["running","Busy"]]);function sm({label:e,list:t}){return l`<${Ne} label=${e} columns=${[{title:"Process",style:"\
w6 muted",cell:({pid:s})=>s||fe},{title:"Job",cell:({job:s,state:r})=>s?l`<div class="with-badge">
					<a class="row" href=${ft(s)}>
						${s.name?l`<${Pt} name=${s.name} />`:`${s.id} of ${s.queue}`}
					</a>
					${s.attempt>1&&l`<${de} tone="warn">Attempt ${s.attempt}<//>`}
				</div>`:l`<span class="muted">${o0.get(r)??r}</span>`},{title:"Running",style:"number w6",cell:({job:s})=>s&&Tt(s.since)},{title:"Stack",style:"buttons to-stack",cell:({job:s})=>s&&l`<a aria-label="Stack of job ${s.
id}"
				href=${S("job",{queue:s.queue,id:s.id,stack:"1"})}>Stack</a>`}]} rows=${t} id=${s=>`${s.pid} ${t.indexOf(s)}`} />`}function s0({worker:e}){let t=e.schedule?`Schedule ${e.schedule}`:e.name,n=l`${t} ${e.
stalled&&l`<${de} tone="bad">Stalled<//>`}`,o=Math.max(e.processes,e.list.length),s=ws(e)?` \xB7 ${rm(e)} processes`:"";return l`<${q} title=${n} aside="${e.running} of ${o} busy${s}">
		<div class="tags inside"><${r0} worker=${e} /></div>
		<${sm} label="Processes of ${e.name}" list=${e.list} />
		${e.last_error&&l`
			<footer class=${e.stalled?"stalled":"last-error"} title=${e.last_error}>
				<p>Last error <${me} at=${e.last_error_at} />: ${pn(e.last_error)}</p>
			</footer>
		`}
	<//>`}function r0({worker:{schedule:e,sweeper:t,queues:n}}){return t?l`<span class="muted">It sweeps the outbox, and takes no job.</span>`:e?l`<a class="tag" href=${S("schedule",{name:e})}>Its runs</a>`:
l`${n.slice(0,12).map(o=>l`<a class="tag" href=${S("queue",{name:o})}>${o}</a>`)}
		${n.length>12&&l`<span class="muted">and ${J(n.length-12,"more queue")}</span>`}`}var rm=e=>ws(e)?`${e.processes} to ${e.max_processes}`:`${e.processes}`,l0=e=>ws(e)?e.current_processes:e.processes;
function a0({report:{web:e,pools:t}}){let n={...e,name:`Pages, in ${e.mode} mode`,running:e.busy,queued:e.waiting,done:e.requests,failed:e.failures??null},o=[...e.mode?[n]:[],...t.map(r=>({...r,name:`\
Pool ${r.name}`}))],s=[{title:"Pages and pools",cell:r=>r.name},{title:"Busy",style:"number w6",cell:r=>`${r.running} of ${l0(r)}`},o.some(ws)&&{title:"Processes",style:"number w7 small",cell:rm},{title:"\
Waiting",style:"number w6",cell:r=>C(r.queued)},{title:"Served",style:"number w8 small",cell:r=>C(r.done)},{title:"Failed",style:"number w6 small",cell:({failed:r})=>r===null?fe:C(r)}];return o.length>
0&&l`<${q}>
		<${Ne} label="Pages and pools" columns=${s} rows=${o}
			id=${r=>r.name} />
	<//>`}var i0=new Map([["",[Dd,""]],["pages",[yd,"pages","route"]],["queues",[td,"queues"]],["queue",[od,"queues","name"]],["jobs",[rd,"jobs"]],["job",[tu,"jobs","queue","id"]],["names",[pd,"names"]],["name",
[hd,"names","name","queue"]],["batches",[Tc,"batches"]],["schedules",[Ud,"schedules"]],["schedule",[Gd,"schedules","name"]],["scheduled-task",[Ad,"schedules","id"]],["locks",[id,"locks"]],["workers",[
om,"workers"]],["channels",[Mc,"channels"]],["cluster",[Oc,"cluster"]]]);function c0(){let e=cc(),[t,n]=G({}),o=_e(!1);async function s(){if(!o.current){o.current=!0;try{n({data:await zl()})}catch(r){
let a=lt(r);n(i=>({data:[401,403].includes(a.status)?void 0:i.data,problem:a})),setTimeout(s,Re)}o.current=!1}}return We(()=>{s(),go.addEventListener("refused",s),addEventListener("storage",s)},[]),t.
data?!kr()||e.view==="sign-in"?l`<${Jd} address=${e} onDone=${s} />`:l`<${u0} address=${e} onSignOut=${s} />`:l`<main class="alone" aria-busy=${!t.problem}><${se} of=${t} /></main>`}function u0({address:e,
onSignOut:t}){let{view:n,params:o}=e,s=W("overview",Se),{data:r,problem:a}=s;We(()=>r&&fc(r.at),[r]),hc(),d0();let[i,c,...f]=i0.get(n)??[m0,"none"],p=JSON.stringify([n,f.map(y=>o[y])]),$=pc(e,p),m=r&&
!a&&!r.nodes.leader&&n!==""&&n!=="cluster",b=r?l`<${f0} key=${p}>
			<${Qd} address=${{view:n,params:o}}><${i} params=${o} overview=${r} /><//>
		<//>`:l`<${se} of=${s} />`;return l`<button class="skip" onClick=${()=>$.current?.focus()}>Skip to the content</button>
		<${vc} entry=${c} overview=${r} away=${!!a} onSignOut=${t} />
		<main ref=${$} tabindex="-1">
			<div role="alert">
				${r&&a&&l`<${X} tone="bad">
					<b>${$e(a.message)}</b> What you see may be old. This page keeps trying.
				<//>`}
				${m&&l`<${X} tone="bad">
					<b>The cluster has no leader.</b> Nothing can change, and what you see may be old.
				<//>`}
			</div>
			${b}
		</main>
		<${wc} />`}function f0({children:e}){let[t]=oc(n=>reportError(n));return t?l`<${X} tone="bad">
		<b>This view cannot be drawn.</b> If pogod was upgraded, reload the page.
		Otherwise this is a bug: ${String(t)}
	<//>`:e}function d0(){Ot(()=>{let e=()=>document.querySelector("main input[type=search]");function t(n){if(!(n.key!=="/"||n.ctrlKey||n.metaKey)&&!document.querySelector("input:focus, dialog[open]")){
if(n.preventDefault(),e())return e()?.focus();addEventListener("hashchange",()=>setTimeout(()=>e()?.focus()),{once:!0}),Kn(S("jobs"))}}return addEventListener("keydown",t),()=>removeEventListener("key\
down",t)},[])}function m0(){return l`<${ce} title="Not found" />
		<${q}><${ne} title="No view has this address">Begin at <a href=${S("")}>the overview</a>.<//><//>`}document.body.replaceChildren();Gi(l`<${c0} />`,document.body);
