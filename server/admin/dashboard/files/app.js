var _r,je,Gi,tp,Kn,Hi,Ji,Qi,Al,mr,Es,Ki,ql,Ll,Fl,np,$r={},gr=[],op=/acit|ex(?:s|g|n|p|$)|rph|grid|ows|mnc|ntw|ine[ch]|zoo|^ord|itera/i,wr=Array.isArray;function En(e,t){for(var n in t)e[n]=t[n];return e}
function Dl(e){e&&e.parentNode&&e.parentNode.removeChild(e)}function Il(e,t,n){var o,s,r,a={};for(r in t)r=="key"?o=t[r]:r=="ref"?s=t[r]:a[r]=t[r];if(arguments.length>2&&(a.children=arguments.length>3?
_r.call(arguments,2):n),typeof e=="function"&&e.defaultProps!=null)for(r in e.defaultProps)a[r]===void 0&&(a[r]=e.defaultProps[r]);return pr(e,a,o,s,null)}function pr(e,t,n,o,s){var r={type:e,props:t,
key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:s??++Gi,__i:-1,__u:0};return s==null&&je.vnode!=null&&je.vnode(r),r}function yr(e){return e.children}function hr(e,t){this.props=e,this.context=t}function go(e,t){if(t==null)return e.__?go(e.__,e.__i+1):null;for(var n;t<e.__k.length;t++)if((n=e.__k[t])!=null&&n.__e!=null)
return n.__e;return typeof e.type=="function"?go(e):null}function sp(e){if(e.__P&&e.__d){var t=e.__v,n=t.__e,o=[],s=[],r=En({},t);r.__v=t.__v+1,je.vnode&&je.vnode(r),jl(e.__P,r,t,e.__n,e.__P.namespaceURI,
32&t.__u?[n]:null,o,n??go(t),!!(32&t.__u),s),r.__v=t.__v,r.__.__k[r.__i]=r,tc(o,r,s),t.__e=t.__=null,r.__e!=n&&Yi(r)}}function Yi(e){if((e=e.__)!=null&&e.__c!=null)return e.__e=e.__c.base=null,e.__k.some(
function(t){if(t!=null&&t.__e!=null)return e.__e=e.__c.base=t.__e}),Yi(e)}function zi(e){(!e.__d&&(e.__d=!0)&&Kn.push(e)&&!br.__r++||Hi!=je.debounceRendering)&&((Hi=je.debounceRendering)||Ji)(br)}function br(){
try{for(var e,t=1;Kn.length;)Kn.length>t&&Kn.sort(Qi),e=Kn.shift(),t=Kn.length,sp(e)}finally{Kn.length=br.__r=0}}function Zi(e,t,n,o,s,r,a,i,c,f,p){var h,m,_,y,v,M,R=o&&o.__k||gr,k=t.length;for(c=rp(n,
t,R,c,k),h=0;h<k;h++)(_=n.__k[h])!=null&&(m=_.__i!=-1&&R[_.__i]||$r,_.__i=h,M=jl(e,_,m,s,r,a,i,c,f,p),y=_.__e,_.ref&&m.ref!=_.ref&&(m.ref&&Wl(m.ref,null,_),p.push(_.ref,_.__c||y,_)),v==null&&y!=null&&
(v=y),4&_.__u?(c=Xi(_,c,e),m.__e&&(m.__e=null)):typeof _.type=="function"&&M!==void 0?c=M:y&&(c=y.nextSibling),_.__u&=-7);return n.__e=v,c}function rp(e,t,n,o,s){var r,a,i,c,f,p=n.length,h=p,m=0;for(e.
__k=new Array(s),r=0;r<s;r++)(a=t[r])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a=="string"||typeof a=="number"||typeof a=="bigint"||a.constructor==String?a=e.__k[r]=pr(null,a,null,null,
null):wr(a)?a=e.__k[r]=pr(yr,{children:a},null,null,null):a.constructor===void 0&&a.__b>0?a=e.__k[r]=pr(a.type,a.props,a.key,a.ref?a.ref:null,a.__v):e.__k[r]=a,c=r+m,a.__=e,a.__b=e.__b+1,i=null,(f=a.__i=
lp(a,n,c,h))!=-1&&(h--,(i=n[f])&&(i.__u|=2)),i==null||i.__v==null?(f==-1&&(s>p?m--:s<p&&m++),typeof a.type!="function"&&(a.__u|=4)):f!=c&&(f==c-1?m--:f==c+1?m++:(f>c?m--:m++,a.__u|=4))):e.__k[r]=null;
if(h)for(r=0;r<p;r++)(i=n[r])!=null&&(2&i.__u)==0&&(i.__e==o&&(o=go(i)),oc(i,i));return o}function Xi(e,t,n){var o,s;if(typeof e.type=="function"){for(o=e.__k,s=0;o&&s<o.length;s++)o[s]&&(o[s].__=e,t=
Xi(o[s],t,n));return t}e.__e!=t&&(t&&e.type&&!t.parentNode&&(t=go(e)),t=n.insertBefore(e.__e,t||null));do t=t&&t.nextSibling;while(t!=null&&t.nodeType==8);return t}function lp(e,t,n,o){var s,r,a,i=e.key,c=e.type,f=t[n],p=f!=null&&(2&f.__u)==0;if(f===null&&i==null||p&&i==f.key&&c==f.type)return n;if(o>(p?1:0)){for(s=n-1,r=n+1;s>=0||r<t.length;)if((f=t[a=s>=0?s--:
r++])!=null&&(2&f.__u)==0&&i==f.key&&c==f.type)return a}return-1}function Vi(e,t,n){t[0]=="-"?e.setProperty(t,n??""):e[t]=n==null?"":typeof n!="number"||op.test(t)?n:n+"px"}function dr(e,t,n,o,s){var r,
a;e:if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.cssText=o=""),o)for(t in o)n&&t in n||Vi(e.style,t,"");if(n)for(t in n)o&&n[t]==o[t]||Vi(e.style,t,n[t])}else if(t[0]==
"o"&&t[1]=="n")r=t!=(t=t.replace(Ki,"$1")),a=t.toLowerCase(),t=a in e||t=="onFocusOut"||t=="onFocusIn"?a.slice(2):t.slice(2),e.l||(e.l={}),e.l[t+r]=n,n?o?n[Es]=o[Es]:(n[Es]=ql,e.addEventListener(t,r?Fl:
Ll,r)):e.removeEventListener(t,r?Fl:Ll,r);else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&
t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{e[t]=n??"";break e}catch{}typeof n=="function"||(n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(
t,t=="popover"&&n==1?"":n))}}function Ui(e){return function(t){if(this.l){var n=this.l[t.type+e];if(t[mr]==null)t[mr]=ql++;else if(t[mr]<n[Es])return;return n(je.event?je.event(t):t)}}}function jl(e,t,n,o,s,r,a,i,c,f){
var p,h,m,_,y,v,M,R,k,P,O,G,A,oe,Y,re,Q=t.type;if(t.constructor!==void 0)return null;128&n.__u&&(c=!!(32&n.__u),r=[i=t.__e=n.__e]),(p=je.__b)&&p(t);e:if(typeof Q=="function"){h=a.length;try{if(k=t.props,
P=Q.prototype&&Q.prototype.render,O=(p=Q.contextType)&&o[p.__c],G=p?O?O.props.value:p.__:o,n.__c?R=(m=t.__c=n.__c).__=m.__E:(P?t.__c=m=new Q(k,G):(t.__c=m=new hr(k,G),m.constructor=Q,m.render=ip),O&&O.
sub(m),m.state||(m.state={}),m.__n=o,_=m.__d=!0,m.__h=[],m._sb=[]),P&&m.__s==null&&(m.__s=m.state),P&&Q.getDerivedStateFromProps!=null&&(m.__s==m.state&&(m.__s=En({},m.__s)),En(m.__s,Q.getDerivedStateFromProps(
k,m.__s))),y=m.props,v=m.state,m.__v=t,_)P&&Q.getDerivedStateFromProps==null&&m.componentWillMount!=null&&m.componentWillMount(),P&&m.componentDidMount!=null&&m.__h.push(m.componentDidMount);else{if(P&&
Q.getDerivedStateFromProps==null&&k!==y&&m.componentWillReceiveProps!=null&&m.componentWillReceiveProps(k,G),t.__v==n.__v||!m.__e&&m.shouldComponentUpdate!=null&&m.shouldComponentUpdate(k,m.__s,G)===!1){
t.__v!=n.__v&&(m.props=k,m.state=m.__s,m.__d=!1),t.__e=n.__e,t.__k=n.__k,t.__k.some(function(N){N&&(N.__=t)}),gr.push.apply(m.__h,m._sb),m._sb=[],m.__h.length&&a.push(m),i=go(n);break e}m.componentWillUpdate!=
null&&m.componentWillUpdate(k,m.__s,G),P&&m.componentDidUpdate!=null&&m.__h.push(function(){m.componentDidUpdate(y,v,M)})}if(m.context=G,m.props=k,m.__P=e,m.__e=!1,A=je.__r,oe=0,P)m.state=m.__s,m.__d=
!1,A&&A(t),p=m.render(m.props,m.state,m.context),gr.push.apply(m.__h,m._sb),m._sb=[];else do m.__d=!1,A&&A(t),p=m.render(m.props,m.state,m.context),m.state=m.__s;while(m.__d&&++oe<25);m.state=m.__s,m.
getChildContext!=null&&(o=En(En({},o),m.getChildContext())),P&&!_&&m.getSnapshotBeforeUpdate!=null&&(M=m.getSnapshotBeforeUpdate(y,v)),Y=p!=null&&p.type===yr&&p.key==null?nc(p.props.children):p,i=Zi(e,
wr(Y)?Y:[Y],t,n,o,s,r,a,i,c,f),m.base=t.__e,t.__u&=-161,m.__h.length&&a.push(m),R&&(m.__E=m.__=null)}catch(N){if(a.length=h,t.__v=null,c||r!=null){if(N.then){for(t.__u|=c?160:128;i&&i.nodeType==8&&i.nextSibling;)
i=i.nextSibling;r!=null&&(r[r.indexOf(i)]=null),t.__e=i}else if(r!=null)for(re=r.length;re--;)Dl(r[re])}else t.__e=n.__e;t.__k==null&&(t.__k=n.__k||[]),N.then||ec(t),je.__e(N,t,n)}}else r==null&&t.__v==
n.__v?(t.__k=n.__k,t.__e=n.__e):i=t.__e=ap(n.__e,t,n,o,s,r,a,c,f);return(p=je.diffed)&&p(t),128&t.__u?void 0:i}function ec(e){e&&(e.__c&&(e.__c.__e=!0),e.__k&&e.__k.some(ec))}function tc(e,t,n){for(var o=0;o<
n.length;o++)Wl(n[o],n[++o],n[++o]);je.__c&&je.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(r){r.call(s)})}catch(r){je.__e(r,s.__v)}})}function nc(e){return typeof e!="object"||e==
null||e.__b>0?e:wr(e)?e.map(nc):e.constructor!==void 0?null:En({},e)}function ap(e,t,n,o,s,r,a,i,c){var f,p,h,m,_,y,v,M=n.props||$r,R=t.props,k=t.type;if(k=="svg"?s="http://www.w3.org/2000/svg":k=="ma\
th"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://www.w3.org/1999/xhtml"),r!=null){for(f=0;f<r.length;f++)if((_=r[f])&&"setAttribute"in _==!!k&&(k?_.localName==k:_.nodeType==3)){e=_,r[f]=null;break}}
if(e==null){if(k==null)return document.createTextNode(R);e=document.createElementNS(s,k,R.is&&R),i&&(je.__m&&je.__m(t,r),i=!1),r=null}if(k==null)M===R||i&&e.data==R||(e.data=R);else{if(r=k=="textarea"&&
R.defaultValue!=null?null:r&&_r.call(e.childNodes),!i&&r!=null)for(M={},f=0;f<e.attributes.length;f++)M[(_=e.attributes[f]).name]=_.value;for(f in M)_=M[f],f=="dangerouslySetInnerHTML"?h=_:f=="childre\
n"||f in R||f=="value"&&"defaultValue"in R||f=="checked"&&"defaultChecked"in R||dr(e,f,null,_,s);for(f in R)_=R[f],f=="children"?m=_:f=="dangerouslySetInnerHTML"?p=_:f=="value"?y=_:f=="checked"?v=_:i&&
typeof _!="function"||M[f]===_||dr(e,f,_,M[f],s);if(p)i||h&&(p.__html==h.__html||p.__html==e.innerHTML)||(e.innerHTML=p.__html),t.__k=[];else if(h&&(e.innerHTML=""),Zi(t.type=="template"?e.content:e,wr(
m)?m:[m],t,n,o,k=="foreignObject"?"http://www.w3.org/1999/xhtml":s,r,a,r?r[0]:n.__k&&go(n,0),i,c),r!=null)for(f=r.length;f--;)Dl(r[f]);i&&k!="textarea"||(f="value",k=="progress"&&y==null?e.removeAttribute(
"value"):y!=null&&(y!==e[f]||k=="progress"&&!y||k=="option"&&y!=M[f])&&dr(e,f,y,M[f],s),f="checked",v!=null&&v!=e[f]&&dr(e,f,v,M[f],s))}return e}function Wl(e,t,n){try{if(typeof e=="function"){var o=typeof e.
__u=="function";o&&e.__u(),o&&t==null||(e.__u=e(t))}else e.current=t}catch(s){je.__e(s,n)}}function oc(e,t,n){var o,s;if(je.unmount&&je.unmount(e),(o=e.ref)&&(o.current&&o.current!=e.__e||Wl(o,null,t)),
(o=e.__c)!=null){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(r){je.__e(r,t)}o.base=o.__P=o.__n=null}if(o=e.__k)for(s=0;s<o.length;s++)o[s]&&oc(o[s],t,n||typeof e.type!="function");n||
Dl(e.__e),e.__c=e.__=e.__e=void 0}function ip(e,t,n){return this.constructor(e,n)}function sc(e,t,n){var o,s,r,a;t==document&&(t=document.documentElement),je.__&&je.__(e,t),s=(o=typeof n=="function")?
null:n&&n.__k||t.__k,r=[],a=[],jl(t,e=(!o&&n||t).__k=Il(yr,null,[e]),s||$r,$r,t.namespaceURI,!o&&n?[n]:s?null:t.firstChild?_r.call(t.childNodes):null,r,!o&&n?n:s?s.__e:t.firstChild,o,a),tc(r,e,a),e.props.
children=null}_r=gr.slice,je={__e:function(e,t,n,o){for(var s,r,a;t=t.__;)if((s=t.__c)&&!s.__)try{if((r=s.constructor)&&r.getDerivedStateFromError!=null&&(s.setState(r.getDerivedStateFromError(e)),a=s.__d),s.componentDidCatch!=
null&&(s.componentDidCatch(e,o||{}),a=s.__d),a)return s.__E=s}catch(i){e=i}throw e}},Gi=0,tp=function(e){return e!=null&&e.constructor===void 0},hr.prototype.setState=function(e,t){var n;n=this.__s!=null&&
this.__s!=this.state?this.__s:this.__s=En({},this.state),typeof e=="function"&&(e=e(En({},n),this.props)),e&&En(n,e),e!=null&&this.__v&&(t&&this._sb.push(t),zi(this))},hr.prototype.forceUpdate=function(e){
this.__v&&(this.__e=!0,e&&this.__h.push(e),zi(this))},hr.prototype.render=yr,Kn=[],Ji=typeof Promise=="function"?Promise.prototype.then.bind(Promise.resolve()):setTimeout,Qi=function(e,t){return e.__v.
__b-t.__v.__b},br.__r=0,Al=Math.random().toString(8),mr="__d"+Al,Es="__a"+Al,Ki=/(PointerCapture)$|Capture$/i,ql=0,Ll=Ui(!1),Fl=Ui(!0),np=0;var bo,Ye,Bl,rc,kr=0,mc=[],at=je,lc=at.__b,ac=at.__r,ic=at.diffed,cc=at.__c,uc=at.unmount,fc=at.__;function Ns(e,t){at.__h&&at.__h(Ye,e,kr||t),kr=0;var n=Ye.__H||(Ye.__H={__:[],__h:[]});return e>=n.__.
length&&n.__.push({}),n.__[e]}function V(e){return kr=1,cp(hc,e)}function cp(e,t,n){var o=Ns(bo++,2);if(o.t=e,!o.__c&&(o.__=[n?n(t):hc(void 0,t),function(i){var c=o.__N?o.__N[0]:o.__[0],f=o.t(c,i);c!==
f&&(o.__N=[f,o.__[1]],o.__c.setState({}))}],o.__c=Ye,!Ye.__f)){var s=function(i,c,f){if(!o.__c.__H)return!0;var p=!1,h=o.__c.props!==i;if(o.__c.__H.__.some(function(_){if(_.__N){p=!0;var y=_.__[0];_.__=
_.__N,_.__N=void 0,y!==_.__[0]&&(h=!0)}}),r){var m=r.call(this,i,c,f);return p?m||h:m}return!p||h};Ye.__f=!0;var r=Ye.shouldComponentUpdate,a=Ye.componentWillUpdate;Ye.componentWillUpdate=function(i,c,f){
if(this.__e){var p=r;r=void 0,s(i,c,f),r=p}a&&a.call(this,i,c,f)},Ye.shouldComponentUpdate=s}return o.__N||o.__}function Ot(e,t){var n=Ns(bo++,3);!at.__s&&zl(n.__H,t)&&(n.__=e,n.u=t,Ye.__H.__h.push(n))}
function We(e,t){var n=Ns(bo++,4);!at.__s&&zl(n.__H,t)&&(n.__=e,n.u=t,Ye.__h.push(n))}function we(e){return kr=5,st(function(){return{current:e}},[])}function st(e,t){var n=Ns(bo++,7);return zl(n.__H,t)&&(n.__=e(),n.__H=t,n.__h=e),n.__}function pc(e){var t=Ns(bo++,10),n=V();return t.__=e,Ye.componentDidCatch||(Ye.componentDidCatch=function(o,s){t.__&&t.__(o,s),n[1](o)}),[n[0],function(){n[1](void 0)}]}function up(){for(var e;e=mc.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(vr),t.__h.some(Hl),t.__h=[]}catch(n){t.__h=[],at.__e(n,e.__v)}}}at.__b=function(e){Ye=null,lc&&lc(e)},at.__=function(e,t){
e&&t.__k&&t.__k.__m&&(e.__m=t.__k.__m),fc&&fc(e,t)},at.__r=function(e){ac&&ac(e),bo=0;var t=(Ye=e.__c).__H;t&&(Bl===Ye?(t.__h=[],Ye.__h=[],t.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})):
(t.__h.some(vr),t.__h.some(Hl),t.__h=[],bo=0)),Bl=Ye},at.diffed=function(e){ic&&ic(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&(mc.push(t)!==1&&rc===at.requestAnimationFrame||((rc=at.requestAnimationFrame)||
fp)(up)),t.__H.__.some(function(n){n.u&&(n.__H=n.u,n.u=void 0)})),Bl=Ye=null},at.__c=function(e,t){t.some(function(n){try{n.__h.some(vr),n.__h=n.__h.filter(function(o){return!o.__||Hl(o)})}catch(o){t.
some(function(s){s.__h&&(s.__h=[])}),t=[],at.__e(o,n.__v)}}),cc&&cc(e,t)},at.unmount=function(e){uc&&uc(e);var t,n=e.__c;n&&n.__H&&(n.__H.__.some(function(o){try{vr(o)}catch(s){t=s}}),n.__H=void 0,t&&
at.__e(t,n.__v))};var dc=typeof requestAnimationFrame=="function";function fp(e){var t,n=function(){clearTimeout(o),dc&&cancelAnimationFrame(t),setTimeout(e)},o=setTimeout(n,35);dc&&(t=requestAnimationFrame(
n))}function vr(e){var t=Ye,n=e.__c;typeof n=="function"&&(e.__c=void 0,n()),Ye=t}function Hl(e){var t=Ye;e.__c=e.__(),Ye=t}function zl(e,t){return!e||e.length!==t.length||t.some(function(n,o){return n!==
e[o]})}function hc(e,t){return typeof t=="function"?t(e):t}var gc=new URL("../../api/v1/",import.meta.url),Vl=`pogod ${gc.pathname}`,dp=1e4,_o=new EventTarget,Ve={name:"",role:"",session:!1,tokens:!1},Nn=class extends Error{constructor(t,n,o=0){super(n),this.
status=t,this.count=o}};function it(e){return e instanceof Nn?e:new Nn(0,String(e))}function Sr(){return Ve.role==="read"||et()}function et(){return Ve.role==="operate"||Ve.role==="admin"}function fe(e,t){
let o=Object.entries(t).filter(([,s])=>s!==void 0&&s!=="").map(([s,r])=>`${s}=${encodeURIComponent(String(r))}`).join("&");return o?`${e}?${o}`:e}function ae(...e){return e.map(encodeURIComponent).join(
"/")}function Sn(e,t){let n=AbortSignal.timeout(dp);return Ul("GET",e,{signal:t?AbortSignal.any([t,n]):n})}async function xe(e,t,n){let o={body:typeof n=="object"?JSON.stringify(n):n};try{return await Ul(
e,t,o)}catch(s){if(it(s).status!==419)throw s;return await Ql(),Ul(e,t,o)}}function ts(){_o.dispatchEvent(new Event("change"))}async function Ul(e,t,n){if(/\/\.\.?(?:[/?]|$)/.test(t))throw new Nn(400,
'A browser cannot ask for the names "." and "..".');let o=new Headers({Accept:"application/json"}),s=Gl();s&&o.set("Authorization",`Bearer ${s}`),e==="GET"?mp(o):(o.set("Content-Type","application/jso\
n"),Ve.csrf_token&&o.set("X-CSRF-TOKEN",Ve.csrf_token));let r;try{r=await fetch(new URL(t,gc),{...n,method:e,headers:o})}catch{let c=e==="GET"?"":" The change may have been made: look before you try a\
gain.";throw new Nn(0,`The node does not answer.${c}`)}let a=await r.json().catch(()=>{});if(r.ok&&(a!==void 0||r.status===204))return a;[401,403].includes(r.status)&&t!=="session"&&_o.dispatchEvent(new Event(
"refused"));let i=a?.detail??a?.message??`The answer (${r.status}) is not one of pogod's.`;throw new Nn(r.status,i,a?.count)}function mp(e){let t=`${$c(16)}-${$c(8)}`;e.set("traceparent",`00-${t}-00`),
e.set("sentry-trace",`${t}-0`)}function $c(e){return Array.from(crypto.getRandomValues(new Uint8Array(e)),t=>t.toString(16).padStart(2,"0")).join("")}var xr="";function Gl(){try{return localStorage.getItem(
Vl)??xr}catch{return xr}}function Jl(e){xr="";try{e?localStorage.setItem(Vl,e):localStorage.removeItem(Vl)}catch{xr=e}}async function Ql(){let e=Gl();try{Ve=await Sn("session")}catch(t){if(it(t).status!==
401||!e)throw t;Gl()===e&&Jl(""),Ve=await Sn("session")}return Ve}async function bc(e){let t=await xe("POST","session",e);Jl(t.secret)}async function _c(){try{await xe("DELETE","session")}finally{Jl("")}}function T(e,t={}){return fe(`#/${e}`,t)}function mt({queue:e,id:t}){return T("job",{queue:e,id:t})}function Kl(){let[,e="",t=""]=/^#\/([^?]*)\??(.*)$/.exec(location.hash)??[];return{view:e,params:Object.
fromEntries(new URLSearchParams(t))}}function Se(e){let{view:t,params:n}=Kl();return T(t,{...n,...e})}function Yn(e){location.hash=e}function wo(e){location.replace(e)}function wc(){let[e,t]=V(Kl);return Ot(
()=>{let n=()=>t(Kl());return addEventListener("hashchange",n),n(),()=>removeEventListener("hashchange",n)},[]),e}function Rs(e){let t;return()=>t??=e()}var pp=Rs(()=>new Intl.NumberFormat("en")),hp=Rs(()=>new Intl.NumberFormat("en",{notation:"compact",maximumSignificantDigits:3})),yc=Rs(()=>new Intl.DateTimeFormat(
"en-GB",{day:"numeric",month:"short",hour:"2-digit",minute:"2-digit",second:"2-digit",timeZoneName:"short"})),$p=Rs(()=>new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"})),gp=Rs(()=>new Intl.
DateTimeFormat("en-GB",{weekday:"short",day:"numeric"})),de="\u2013",C=e=>pp().format(e),Rn=e=>hp().format(e);function Ze(e){return e===null?de:e>0&&e<.01?"<0.01":e>=100?C(Math.round(e)):String(Number(
e.toFixed(e>=10?1:2)))}function U(e,t,n=`${t}s`){return`${C(e)} ${e===1?t:n}`}function Gt(e){let t=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4);return`${Ze(e/1024**t)} ${["B","KiB","MiB","GiB",
"TiB"][t]}`}function yo(e){return e>0&&e<.01?"<1%":`${Math.floor(e*100+1e-9)}%`}function _e(e){return e===null?de:e<.001?"<1 ms":e<.9995?`${Ze(Math.round(e*1e4)/10)} ms`:e<59.95?`${Ze(Math.round(e*10)/
10)} s`:Ue(Math.round(e))}function Ue(e){let t=Math.max(Math.floor(e),0),n=(o,s,r,a)=>{let i=Math.floor(t%o/r);return`${Math.floor(t/o)} ${s}${i&&t<10*o?` ${i} ${a}`:""}`};return t<60?`${t} s`:t<3600?
n(60,"min",1,"s"):t<86400?n(3600,"h",60,"min"):n(86400,"d",3600,"h")}var Yl=0;function vc(e){let t=Date.parse(e)-Date.now();Math.abs(t-Yl)>3e3&&(Yl=t)}var Lt=()=>(Date.now()+Yl)/1e3,W=e=>Date.parse(e)/
1e3,pt=e=>Ue(Lt()-W(e));function An(e){let t=Lt()-W(e);return Math.abs(t)<1?t>0?"just now":"now":t>0?`${Ue(t).split(" ",2).join(" ")} ago`:`in ${Ue(t>-60?-t:Math.floor(-t/60)*60)}`}var Tr=()=>yc().formatToParts().
find(({type:e})=>e==="timeZoneName")?.value??"",Ne=e=>yc().format(e*1e3),As=e=>$p().format(e*1e3),kc=e=>gp().format(e*1e3);function $e(e){let t=/^(?!pogo)[a-z]+[ ,]/.test(e)?e[0].toUpperCase()+e.slice(
1):e;return/[.!?]$/.test(t)||!t?t:`${t}.`}function pn(e){return e.split(`
`,1)[0].replace(/^Laravel: /,"").replace(/ in \/\S*\/(?=[^/\s]+:(?:\d+|‹…›)$)/," in ")}function xc(e){let t=e.search(/^[\w\\]+(?:: .*)? in \S+:\d+\nStack trace:\n#0 /m);return t<0?{output:e,reason:""}:
{output:e.slice(0,t),reason:e.slice(t)}}var Ln={ready:"Ready",delayed:"Delayed",reserved:"Reserved",failed:"Failed",completed:"Completed"};var bp=1e4,_p=350,Zl=!1,Xl=0,Ls=()=>history.state??{};function Mr(e){history.replaceState({...Ls(),...e},"")}function Sc(e,t){let n=we(null),o=we(t);return We(()=>(o.current!==t&&(n.current?.contains(
document.activeElement)||n.current?.focus({preventScroll:!0}),scrollTo(0,0)),o.current=t,Ls().top===void 0?void 0:wp(Ls())),[e]),n}function wp({top:e=0,link:t}){let n=new AbortController,o=new ResizeObserver(
a),s=setTimeout(r,bp);function r(){Zl=!1,clearTimeout(s),o.disconnect(),n.abort()}function a(){scrollTo(0,e);let c=[...document.querySelector("main")?.getElementsByTagName("a")??[]].find(({hash:f})=>f===
t);c?.focus({preventScroll:!0}),scrollY>=e-1&&(c||!t)&&r()}Zl=!0;for(let i of["wheel","pointerdown","keydown"])addEventListener(i,r,{signal:n.signal,passive:!0});return o.observe(document.body),r}function yp({
target:e}){let t=e instanceof Element?e.closest("a"):null;t&&Mr({top:scrollY,link:t.closest("main")?t.hash:void 0})}function vp(){clearTimeout(Xl),Zl||(Xl=setTimeout(()=>Mr({top:scrollY,link:void 0}),
_p))}history.scrollRestoration="manual";addEventListener("click",yp);addEventListener("scroll",vp,{passive:!0});addEventListener("popstate",()=>clearTimeout(Xl));var ye=2e3,Te=5e3,rt=15e3;function ea(e,t){let n=new AbortController,o=0;async function s(i){clearTimeout(o),n.abort();let{signal:c}=n=new AbortController;(i||!document.hidden)&&await e(c,i),c.aborted||
(o=setTimeout(s,t,!1))}let r=()=>s(!0),a=()=>document.hidden||s(!1);return _o.addEventListener("change",r),document.addEventListener("visibilitychange",a),s(!0),()=>{clearTimeout(o),n.abort(),_o.removeEventListener(
"change",r),document.removeEventListener("visibilitychange",a)}}var kp=0;function ta(e){We(()=>{let t=n=>document.querySelector("main")?.setAttribute("aria-busy",String((kp+=n)>0));return t(Number(e)),
()=>t(-Number(e))},[e])}function j(e,t){let[n,o]=V({});return ta(e!==""&&n.path!==e),We(()=>{if(e)return ea(async s=>{try{let r=await Sn(e,s);s.aborted||o({path:e,data:r})}catch(r){if(s.aborted)return;
let a=it(r);o(i=>({path:e,data:i.path===e?i.data:void 0,problem:a}))}},t)},[e,t]),e?n:{}}function Tc(){let[,e]=V(0);We(()=>{let t=setInterval(()=>document.hidden||e(n=>n+1),1e3);return()=>clearInterval(
t)},[])}function ns(e){return e?matchMedia("(hover: hover)").matches&&e.matches(":hover")||!!e.querySelector(":focus-visible"):!1}var Oc=function(e,t,n,o){var s;t[0]=0;for(var r=1;r<t.length;r++){var a=t[r++],i=t[r]?(t[0]|=a?1:2,n[t[r++]]):t[++r];a===3?o[0]=i:a===4?o[1]=Object.assign(o[1]||{},i):a===5?(o[1]=o[1]||{})[t[++r]]=i:a===
6?o[1][t[++r]]+=i+"":a?(s=e.apply(i,Oc(e,i,n,["",null])),o.push(s),i[0]?t[0]|=2:(t[r-2]=0,t[r]=s)):o.push(i)}return o},Mc=new Map;function Pc(e){var t=Mc.get(this);return t||(t=new Map,Mc.set(this,t)),
(t=Oc(this,t.get(e)||(t.set(e,t=(function(n){for(var o,s,r=1,a="",i="",c=[0],f=function(m){r===1&&(m||(a=a.replace(/^\s*\n\s*|\s*\n\s*$/g,"")))?c.push(0,m,a):r===3&&(m||a)?(c.push(3,m,a),r=2):r===2&&a===
"..."&&m?c.push(4,m,0):r===2&&a&&!m?c.push(5,0,!0,a):r>=5&&((a||!m&&r===5)&&(c.push(r,0,a,s),r=6),m&&(c.push(r,m,0,s),r=6)),a=""},p=0;p<n.length;p++){p&&(r===1&&f(),f(p));for(var h=0;h<n[p].length;h++)
o=n[p][h],r===1?o==="<"?(f(),c=[c],r=3):a+=o:r===4?a==="--"&&o===">"?(r=1,a=""):a=o+a[0]:i?o===i?i="":a+=o:o==='"'||o==="'"?i=o:o===">"?(f(),r=1):r&&(o==="="?(r=5,s=a,a=""):o==="/"&&(r<5||n[p][h+1]===
">")?(f(),r===3&&(c=c[0]),r=c,(c=c[0]).push(2,0,r),r=0):o===" "||o==="	"||o===`
`||o==="\r"?(f(),r=2):a+=o),r===3&&a==="!--"&&(r=4,c=c[0])}return f(),c})(e)),t),arguments,[])).length>1?t:t[0]}var l=Pc.bind(Il);var xp={overview:"M1.5 8.5h3l2-5.5 3 10 2-4.5h3",pages:"M2 3h12v10H2zM2 6h12M4.25 4.5h.01",queues:"M2.5 4h11M2.5 8h8M2.5 12h5",jobs:"M2.5 3.5h11v9h-11zM5.5 8l2 2 3-4",names:"M2.5 2.5h5l6 6-5 5-6-6zM5.\
5 5.5h.01",batches:"M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3",schedules:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3l2 1.5",locks:"M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 015 0v2M8 9.75v1",workers:"M4 4h8v8H4zM\
6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",channels:"M8 8h.01M5.5 5.5a3.5 3.5 0 000 5M10.5 5.5a3.5 3.5 0 010 5M3.4 3.4a6.5 6.5 0 000 9.2M12.6 3.4a6.5 6.5 0 01\
0 9.2",cluster:"M2.5 2.5h11v4.5h-11zM2.5 9h11v4.5h-11zM5 4.75h.01M5 11.25h.01",good:"M8 2a6 6 0 100 12A6 6 0 008 2zM5.5 8.2l1.8 1.8 3.2-3.8",warn:"M8 2.2l6.3 11H1.7zM8 6.5v3M8 11.4h.01",bad:"M8 2a6 6 \
0 100 12A6 6 0 008 2zM8 5v3.5M8 10.8h.01",calm:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5.2h.01",close:"M4.5 4.5l7 7M11.5 4.5l-7 7",delete:"M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",theme:"M8 2a\
6 6 0 100 12A6 6 0 008 2zM8 2v12M8 6l3-3M8 9.5l5-5M8 13l5.8-5.8"};function jt({name:e}){return l`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${xp[e]} /></svg>`}var Or=()=>{},Cc=()=>{};function vo(e){Cc({content:e})}function na(e){Or(e)}function Ec(){let[e,t]=V(void 0),[n,o]=V(void 0),s=we(null);[Or,Cc]=[t,o],Ot(()=>{let i=e&&!e.bad?setTimeout(t,8e3,void 0):0;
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
		</div>`}function lt({verb:e,of:t,act:n,ask:o,style:s,children:r}){let[a,i]=V(!1);if(!et())return null;async function c(){if(!a){i(!0);try{Or(await n())}catch(p){Or({text:$e(it(p).message),bad:!0})}i(
!1),ts()}}let f=p=>l`<h2 id="question">${o?.[0]}</h2>
		<p>${o?.[1]}</p>
		<div class="actions">
			<button onClick=${p}>${o?.[2]??"Keep it"}</button>
			<button class=${s==="primary"?s:"danger"} onClick=${()=>(p(),c())}>${e}</button>
		</div>`;return l`<button class=${s} aria-label=${t&&`${e} ${t}`} title=${r?e:void 0}
			aria-disabled=${a} onClick=${o?()=>vo(f):c}>
		${r??e}
	</button>`}function Fs({kind:e,name:t,paused:n,style:o}){return l`<${lt} verb=${n?"Resume":"Pause"} of=${t} act=${async()=>(await xe("POST",ae(e,t,n?"resume":"pause")),{text:n?`Resumed ${t}.`:`Paused\
 ${t}. What runs now will finish.`})} style=${o} />`}function ce({title:e,above:t,badge:n,children:o}){return Ot(()=>{document.title=`${e} \xB7 ${Ve.application?.name??"pogod"}`},[e]),l`<header class="heading">
		<div class="title">
			${t&&l`<a class="above" href=${t[1]}>${t[0]}</a>`}
			<div><h1><bdi>${e}</bdi></h1>${n}</div>
		</div>
		<div class="actions">${o}</div>
	</header>`}function q({title:e,aside:t,children:n}){return l`<section class="card">
		${e&&l`<header><h2>${e}</h2><div class="aside">${t}</div></header>`} ${n}
	</section>`}function Me({label:e,value:t,note:n,href:o,tone:s}){return l`<${o?"a":"div"} class="figure" href=${o}>
		<span class="label">${e}</span>
		<span class="value ${s??""}">${t}</span>
		<span class="note">${n}</span>
	<//>`}function me({tone:e="calm",children:t}){return l`<span class="badge ${e}">${t}</span>`}function ne({title:e,children:t}){return l`<div class="empty"><strong>${e}</strong><p>${t}</p></div>`}function X({
tone:e,children:t}){return l`<div class="callout ${e}"><${jt} name=${e} /><div>${t}</div></div>`}function se({of:e}){return e.problem?l`<${X} tone="bad">${$e(e.problem.message)}<//>`:l`<div class="loading"></div>`}
function pe({at:e}){return e?l`<time datetime=${e} title=${Ne(W(e))}>${An(e)}</time>`:de}function Pt({name:e}){let t=/^[\w\\]+$/.test(e)?e.lastIndexOf("\\")+1:0;return l`<bdi><span class="namespace">${e.
slice(0,t)}</span>${e.slice(t)}</bdi>`}function Nc({tags:e}){return e.map(t=>l`<a class="tag" href=${T("jobs",{tag:t})}>${t}</a>`)}function Fn({n:e,href:t,label:n,tone:o}){return e===0?l`<span class="faint">0</span>`:
l`<a class="count ${o??""}" href=${t} aria-label="${C(e)} ${n}">${C(e)}</a>`}function Jt({rows:e}){let t=e.filter(([,n])=>n||n===0);return l`<dl class="facts">${t.map(([n,o])=>l`<dt>${n}</dt><dd>${o}</dd>`)}</dl>`}
function ko({label:e,children:t}){return l`<pre tabindex="0" role="group" aria-label=${e}>${t}</pre>`}function Zn({label:e,options:t,param:n,value:o}){return l`<div class="choice" role="group" aria-label=${e}>
		${t.map(([s,r])=>l`
			<a href=${Se({[n]:s,from:""})} aria-current=${s===o}>${r}</a>
		`)}
	</div>`}function kt({label:e,param:t="match",page:n="from",value:o=""}){let[s,r]=V(o),a=we(0);Ot(()=>r(c=>c.trim()===o?c:o),[o]),Ot(()=>()=>clearTimeout(a.current),[]);function i({currentTarget:{value:c}}){
r(c),clearTimeout(a.current),a.current=setTimeout(()=>wo(Se({[t]:c.trim(),[n]:""})),150)}return l`<input type="search" aria-label=${e} placeholder=${e} value=${s} onInput=${i} />`}function os(e,t=""){
return e.toLowerCase().includes(t.toLowerCase())}function xo(e){try{return e(localStorage)??null}catch{return null}}var sa=new URL("icon.svg",import.meta.url).href;function Rc({entry:e,overview:t,away:n,onSignOut:o}){let s=we(null);We(()=>{let h=s.current?.querySelector("[aria-current]");s.current?.scrollTo((h?.offsetLeft??
0)-100,0)},[e]);let r=t?.troubled_tasks?.total??0,a=[["","Overview"],["pages","Pages",t?.pages.failing,"failed lately"],["queues","Queues"],["jobs","Jobs",t?.jobs.failed,"failed"],["names","Names"],["\
batches","Batches"],["schedules","Schedules",t&&t.schedules.failing_total+r,"failing"],["locks","Locks"],["workers","Workers"],["channels","Channels"],["cluster","Cluster",t?.nodes.down.length,"down"]],
{application:i}=Ve,c=a.filter(([h])=>h!=="batches"||Ve.batches),f=Ve.name==="anyone"?t?.node.mode:Ve.name,p=()=>_c().then(o,o);return l`<nav class="navigation" aria-label="Views">
		<a class="brand" href=${T("")}>
			<img src=${sa} alt="" width="24" height="24" />
			<span>${i?.name??"pogod"}</span>
		</a>
		<ul ref=${s}>
			${c.map(([h,m,_,y])=>l`<li>
				<a href=${T(h)} aria-current=${h===e?"page":void 0}>
					<${jt} name=${h||"overview"} />
					${m}
					${!!_&&l`<span class="wrong">${Rn(_)}<span class="unseen"> ${y}</span></span>`}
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
			<${Sp} />
		</div>
	</nav>`}var oa="pogod theme",ra=matchMedia("(prefers-color-scheme: dark)");function Ac(e){document.documentElement.dataset.theme=e??(ra.matches?"dark":"light"),dispatchEvent(new Event("theme"))}var Lc=()=>Ac(
xo(e=>e.getItem(oa)));ra.addEventListener("change",Lc);Lc();function Sp(){let[,e]=V(""),t=document.documentElement.dataset.theme==="dark"?"light":"dark";function n(){let o=t==="dark"===ra.matches;xo(s=>o?
s.removeItem(oa):s.setItem(oa,t)),Ac(t),e(t)}return l`<button class="plain" aria-label="Use ${t} colours" title="Use ${t} colours" onClick=${n}>
		<${jt} name="theme" />
	</button>`}function Re({label:e,columns:t,rows:n,id:o,order:s}){let r=t.filter(h=>h!==!1),a=we(null),i=we(new Map),c=h=>i.current.get(o(h))??i.current.size,f=ns(a.current)?[...n].sort((h,m)=>c(h)-c(m)):n;i.current=
new Map(f.map((h,m)=>[o(h),m]));let p=r.map(h=>l`
		<th scope="col" class=${h.style} aria-sort=${h.order&&h.order===s?"descending":void 0}>
			${h.order?l`<a href=${Se({order:h.order})}>${h.title}</a>`:l`<span>${h.title}</span>`}
		</th>
	`);return l`<table aria-label=${e}>
		<thead>
			<tr>${p}</tr>
		</thead>
		<tbody ref=${a}>
			${f.map(h=>l`<tr key=${o(h)}>
				${r.map(m=>l`<td class=${m.style}>${m.cell(h)}</td>`)}
			</tr>`)}
		</tbody>
	</table>`}var tt=50;function sn(e){return/^\d{1,9}$/.test(e.from??"")?Number(e.from):0}function rn({from:e,total:t,param:n="from"}){if(t<=tt&&e===0)return null;let o=Math.min(e+tt,t);return l`<footer>
		<span>${C(Math.min(e+1,o))} to ${C(o)} of ${C(t)}</span>
		<div class="actions">
			${e>0&&l`
				<a class="button" href=${Se({[n]:Math.max(e-tt,0)||""})}>Previous</a>
			`}
			${o<t&&l`<a class="button" href=${Se({[n]:o})}>Next</a>`}
		</div>
	</footer>`}function Fc({cancelled_at:e,finished_at:t,pending:n,failed:o}){return e?["Cancelled","warn"]:o>0&&n<=o?["Failed","bad"]:t?["Finished","good"]:["Running","accent"]}function Tp({batch:{id:e,name:t,cancelled_at:n,
finished_at:o}}){let s=async()=>(await xe("POST",ae("batches",e,"cancel")),{text:"Cancelled the batch."}),r=[`Cancel the batch ${t||e}?`,"Its jobs still start, and can see that it is cancelled."];return!n&&
!o&&l`
		<${lt} verb="Cancel" of="the batch ${t||e}" style="small" act=${s} ask=${r} />
	`}function qc({params:e}){let t=j(Ve.batches?fe("batches",{match:e.match,cursor:e.from}):"",Te),{batches:n,next_cursor:o}=t.data??{},s=[{title:"Batch",cell:a=>l`<div class="with-badge">
				<a class="row" href=${T("jobs",{tag:a.tag})}>${a.name||a.id}</a>
				<${me} tone=${Fc(a)[1]}>${Fc(a)[0]}<//>
			</div>`},{title:"Progress",style:"w11 medium",cell:a=>l`<progress aria-label="Progress" max="100" value=${a.progress}></progress>`},{title:"Completed",style:"number w8",cell:a=>`${C(a.total-a.pending)}\
 of ${C(a.total)}`},{title:"Failed",style:"number w5",cell:a=>l`<${Fn} n=${a.failed} tone="bad" label="failed"
				href=${T("jobs",{state:"failed",tag:a.tag})} />`},{title:"Created",style:"number w8 small muted",cell:a=>l`<${pe} at=${a.created_at} />`},et()&&{title:"Actions",style:"buttons w7 small",cell:a=>l`<${Tp} batch=${a} />`}];
if(!Ve.batches)return l`<${ce} title="Batches" />
			<${q}>
				<${ne} title="Batches belong to Laravel">
					They show at <code>/pogod</code> of an application that has the table <code>job_batches</code>.
				<//>
			<//>`;let r=e.match?"No batch has such a name":"No batches yet";return l`<${ce} title="Batches"><${kt} label="Find a batch" value=${e.match} /><//>
		<${q}>
			${!n&&l`<${se} of=${t} />`}
			${n?.length===0&&l`<${ne} title=${r}>
				Dispatch one with <code>Bus::batch()</code>, and watch its progress here.
			<//>`}
			${!!n?.length&&l`
				<${Re} label="Batches" columns=${s} rows=${n}
					id=${a=>a.id} />
			`}
			${(o||e.from)&&l`<footer>
				<span></span>
				<div class="actions">
					${e.from&&l`<a class="button" href=${Se({from:""})}>Newest</a>`}
					${o&&l`<a class="button" href=${Se({from:o})}>Older</a>`}
				</div>
			</footer>`}
		<//>`}var Mp=[{title:"Channel",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Kind",style:"w7 small muted",cell:({kind:e})=>e},{title:"Users",style:"number w6 small",cell:({users:e})=>e===null?l`<span class="faint">${de}</span>`:
C(e)},{title:"Subscribers",style:"number w7",cell:({subscribers:e})=>C(e)}];function Dc({params:e}){let t=j("apps",Te),n=t.data?.apps??[],o=n.find(({id:p})=>p===e.app)??n.at(0),s=j(o?fe(ae("apps",o.id,
"channels"),{match:e.match,limit:100}):"",Te),{channels:r,total:a=0,unanswered:i=[]}=s.data??{},c=e.match?"No channel has such a name":"No channel has a subscriber",f=o&&l`
		<${q} title=${o.id} aside="${U(o.connections,"connection")} · ${U(o.channels,"channel")}">
			${!r&&l`<${se} of=${s} />`}
			${r?.length===0&&l`<${ne} title=${c}>
				A channel shows here while a browser is subscribed to it.
			<//>`}
			${!!r?.length&&l`
				<${Re} label="Channels" columns=${Mp} rows=${r}
					id=${p=>p.name} />
				${a>r.length&&l`<footer>
					The largest ${r.length} of ${C(a)}. Find others by their name.
				</footer>`}
			`}
		<//>
	`;return l`<${ce} title="Channels">
			${o&&l`<${kt} label="Find a channel" value=${e.match} />`}
			${n.length>1&&l`
				<${Zn} label="App" param="app" value=${o?.id} options=${n.map(({id:p})=>[p,p])} />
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
		${f}`}var So=e=>e.name||e.id;function ss(){let{data:e}=j("nodes",rt*4);return t=>e?.nodes.find(n=>n.id===t)?.name||t}function Ic(){let e=j("nodes",ye),t=e.data?.nodes;return l`<${ce} title="Cluster" />
		${t?l`
			<${Op} nodes=${t} />
			<div class="nodes">${t.map(n=>l`<${Cp} key=${n.id} node=${n} />`)}</div>
		`:l`<${se} of=${e} />`}`}function Op({nodes:e}){let t=e.filter(a=>a.voter),n=e.filter(a=>!a.up).map(So),o=t.filter(a=>a.up).length-(Math.floor(t.length/2)+1);if(e.length===1)return l`<${X} tone="calm">
			<b>One node.</b> With three, any one may fail. <code>pogod cluster init</code> is the first step.
		<//>`;let s=n.length?`${n.join(", ")} ${n.length>1?"are":"is"} down.`:`All ${e.length} nodes are up.`;if(o<0||!e.some(a=>a.leader))return l`<${X} tone="bad">
			<b>${s}</b> There is no leader, and nothing can change until most voting nodes reach each other.
		<//>`;let r=o?`${U(o,n.length?"more voting node":"voting node")} may fail.`:"It stops if a further voting node fails.";return l`<${X} tone=${n.length?"warn":"good"}>
		<b>${s}</b> ${n.length>0&&"The cluster goes on. "}${r}
	<//>`}var la=(e,t)=>l`<span class=${e?"bad":""}>${t}</span>`;function Pp(e){return e===null?de:la(Math.abs(e)>=1e3,Math.abs(e)<1?"in step":`${_e(Math.abs(e)/1e3)} ${e>0?"ahead":"behind"}`)}function Cp({
node:e}){let{report:t,up:n}=e,o=e.leader?"Leader":e.voter?"Follower":"No vote",s=l`<${me} tone=${n?e.leader?"accent":"calm":"bad"}>${n?o:"Down"}<//>`,r=t?.storage,a=[["Last heard",!n&&l`<${pe} at=${e.
last_heard_at} />`],["Lag",e.lag?U(e.lag,"entry","entries"):"none"],["Clock",n&&Pp(e.clock_offset_ms)],["Round trip",n&&!e.self&&_e(e.round_trip_ms/1e3)],["Free disk",r&&la(r.low_space,Gt(r.disk_free_bytes))],
["Data and log",r&&`${Gt(r.file_bytes)} and ${Gt(r.log_bytes)}`],["A sync takes",r&&la(r.slow,r.sync_median_ms?_e(r.sync_median_ms/1e3):de)],["WebSockets",t?.hub&&C(t.hub.connections)],["Up for",t&&pt(
t.started_at)],["Version",t?.version],["Address",e.address],["Id",l`<code>${e.id}</code>`]];return l`<${q} title=${l`${So(e)} ${s}`} aside=${e.self&&"shows this page"}>
		${t?.notes.map(i=>l`<${X} tone="warn">${$e(i)}<//>`)}
		${n&&e.error&&l`<${X} tone="warn">${$e(e.error)}<//>`}
		<${Jt} rows=${a} />
	<//>`}var jc=e=>Wc(e,{lenient:!1}),ia=e=>Wc(e,{lenient:!0});function Wc(e,{lenient:t}){if(!/^(?:[aOCE]:\d+:["{]|s:\d+:")/.test(e))return;let n=new aa(e,t);try{let o=n.value(0);return n.atEnd()?o:void 0}catch(o){
if(o instanceof SyntaxError)return;throw o}}var Ep=new TextDecoder("utf-8",{ignoreBOM:!0}),aa=class{#t;#a;#e=0;#l=!1;constructor(t,n){this.#a=n,this.#t=new TextEncoder().encode(t)}atEnd(){return this.#l||
this.#e===this.#t.length}value(t){let n=this.#r(2);if(t>64)throw new SyntaxError("too deep");switch(n){case"N;":return{kind:"literal",text:"null"};case"b:":return{kind:"literal",text:String(this.#o(";")===
"1")};case"i:":case"d:":return{kind:"literal",text:this.#o(";")};case"r:":case"R:":return{kind:"literal",text:`the same as value ${this.#o(";")}`};case"s:":return{kind:"string",text:this.#n('"','";')};case"\
E:":return{kind:"literal",text:this.#n('"','";').replace(":","::")};case"a:":{let o=this.#i(t);return{kind:o.every(([s],r)=>s===String(r))?"list":"object",text:"",members:o}}case"O:":return{kind:"obje\
ct",text:this.#n('"','":'),members:this.#i(t)};case"C:":return{kind:"object",text:this.#n('"','":'),members:[["data",{kind:"string",text:this.#n("{","}")}]]}}throw new SyntaxError("an unknown type")}#i(t){
let n=this.#c();this.#s("{");let o=[],s="\u2026";try{for(;o.length<n;){if(s=this.#u(t+1),o.push([s,this.value(t+1)]),this.#l)return o;s="\u2026"}this.#s("}")}catch(r){if(!this.#a||!(r instanceof SyntaxError))
throw r;this.#l=!0,o.push([s,{kind:"literal",text:"cut off"}])}return o}#u(t){let{text:n}=this.value(t);return n.startsWith("\0")?n.slice(n.lastIndexOf("\0")+1):n}#n(t,n){let o=this.#c();this.#s(t);let s=this.#r(
o);return this.#s(n),s}#c(){let t=this.#o(":");if(!/^\d{1,9}$/.test(t))throw new SyntaxError("no length");return Number(t)}#o(t){let n=this.#r(this.#t.indexOf(t.charCodeAt(0),this.#e)-this.#e);return this.#e++,
n}#s(t){if(this.#r(t.length)!==t)throw new SyntaxError(`no ${t}`)}#r(t){if(t<0||this.#e+t>this.#t.length)throw new SyntaxError("cut off");return Ep.decode(this.#t.subarray(this.#e,this.#e+=t))}};var Bc="passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd|otp|pin|cv[cv])(?![a-z])|secret|token|credential|authorization|cookie|signature|(?:api|access|private)[-_ ]?key|card[-_ ]?number",Np=new RegExp(Bc,
"i"),Rp=new RegExp(`(?:${Bc})[\\w-]{0,32}\\\\*["']?\\s?[=:;]|\\bBearer (?=\\S{16})|://[^/:@\\s]{0,128}:(?=[^/@\\s]{1,256}@)`,"i"),Cr="\u2022\u2022\u2022\u2022\u2022\u2022",Ds=e=>Np.test(e);function Er(e){
let t=Rp.exec(e);return t?e.slice(0,t.index+t[0].length)+Cr:e}function To(e){return Hc(e)??jc(e)??{kind:"string",text:e}}function Nr(e){return Hc(`[${e}]`)?.members?.[0]?.[1]??{kind:"string",text:e}}var Rr=e=>/^\{"pogodEncrypted":"[^"]*"\}$/.
test(e);function Pr(e){return e.kind==="string"?To(e.text):e}function Hc(e){if(!/^\s*[[{]/.test(e))return;function t(n,o,s){return typeof o=="string"?{kind:"string",text:o}:typeof o!="object"||o===null?
{kind:"literal",text:s?.source??String(o)}:{kind:Array.isArray(o)?"list":"object",text:"",members:Object.entries(o)}}try{return JSON.parse(e,t)}catch{return}}function qn(e,t){return e?.members?.find(([
n])=>n===t)?.[1]}var zc=/^\{"uuid":.{0,1000}?,"maxTries":(\d+),/;function Vc({payload:e,attempts:t,max_attempts:n=0}){let o=zc.exec(e)?.[1];return n===Number(o)+1&&t<n?n-1:n}var ca=e=>zc.test(e);function Is(e){
if(!e.members)return Er(e.text.slice(0,400)).slice(0,200);let t=e.members.filter(([,n])=>n.text!=="null");return Uc(t,0).slice(0,200)}function Uc(e,t){return e.slice(0,8).map(([o,s])=>Ds(o)?`${o}: ${Cr}`:
/^\d+$/.test(o)?qs(Pr(s),t):`${o}: ${qs(Pr(s),t)}`).join(", ")+(e.length>8?", \u2026":"")}function qs(e,t=0){let n=a=>a.slice(a.lastIndexOf("\\")+1);if(!e.members)return Er(e.text.slice(0,400)).slice(
0,80);let[o,s]=[qn(e,"class"),qn(e,"id")];if(e.text.endsWith("\\ModelIdentifier")&&o&&s)return`${n(o.text)} ${qs(s,t)}`;if(e.text)return n(e.text);let r=t<2?Uc(e.members,t+1):"\u2026";return e.kind===
"list"?`[${r}]`:`{${r}}`}function Gc(e){let t=Vc(e),n=t&&!ca(e.payload)?e.uncounted_attempts??0:0;return{spent:e.attempts-n,most:t,uncounted:n}}function Ar(e){let{spent:t,most:n,uncounted:o}=Gc(e);return n?o?`${t} of ${n}, an\
d ${o} that ${o===1?"does":"do"} not count`:`${t} of ${n}`:`${t}`}function Jc(e){let{spent:t,most:n,uncounted:o}=Gc(e);return n?o?`${t}/${n} +${o}`:`${t}/${n}`:`${t}`}function Qc({payload:e,backoff:t,
max_attempts:n}){let o=t??[];return ca(e)&&o.length+1===n&&o.at(-1)===0?o.slice(0,-1):o}function Kc({ended_at:e},t){let n=t.find(o=>o.started_at===e);return n?n.kind==="sleep"?"Went to sleep":"Began t\
o wait":"Postponed"}function Yc({ended_at:e},t){return t.findLast(n=>n.kind==="step"&&!!n.ended_at&&W(n.ended_at)<=W(e))}var Ap=10*365*86400;function Lr({awaits:e,due_at:t,pushed_at:n}){return e?.kind==="signal"&&!!t&&W(t)-W(n)>=Ap}function ua(e){return e.filter(t=>t.ended_at&&(t.kind!=="signal"||t.timed_out))}function Zc(e){
let n=e.slice(0,5).map(({name:o})=>`\u201C${o}\u201D`);return e.length>5&&n.push(`${C(e.length-5)} more`),new Intl.ListFormat("en-GB").format(n)}var js=e=>e.ended_at??e.started_at??"";function Xc(e,t){
let n=Array.from({length:t.length+1},()=>[]);for(let o of[...e].sort((s,r)=>W(js(s))-W(js(r)))){let s=W(js(o)),r=t.findIndex(a=>o.ended_at?a>=s:a>s);n[r<0?t.length:r].push(o)}return n}function Wt({title:e,at:t,tone:n="calm",children:o}){return l`<li class="event-${n}">
		<header>
			<h3>${e}</h3>
			${t&&l`<span class="muted">${Ne(W(t))} · <${pe} at=${t} /></span>`}
		</header>
		${o}
	</li>`}function Fr({origin:e}){if(!e)return null;let{kind:t,name:n}=e;return t==="job"?l`by the job <a href=${mt(e)}>${n?l`<${Pt} name=${n} />`:e.id}</a>`:t==="schedule"?l`by the schedule <a href=${T(
"schedule",{name:n})}>${n}</a>`:t==="api"&&!n?"through the API":l`${t==="api"?"through the API, by":`by the ${t}`} <code>${n}</code>`}function qr(e){let{data:t}=j(e?"jobs?state=reserved&limit=100":"",ye);return({id:n})=>t?.jobs.find(o=>o.id===n)?.progress}function Xn({of:e,running:t}){if(!e)return null;let{done:n,total:o,message:s}=e,
r=s&&l` · <bdi>${s}</bdi>`;if(o===void 0)return l`<div class="progress">
			${t&&l`<progress key="open" aria-label="Progress"></progress>`}
			<p><b>${Ze(n)}</b> done${r}</p>
		</div>`;let a=n>=o?1:n/o;return l`<div class="progress ${t?"":"resting"}">
		<progress aria-label="Progress" value=${String(a)}></progress>
		<p><b>${yo(a)}</b> · ${Ze(n)} of ${Ze(o)}${r}</p>
	</div>`}var rs=(e="")=>/^remote\/(.+)$/s.exec(e)?.[1],ls=(e="")=>e.startsWith("offer/"),Ws="A remote worker hears of it only at its next touch or step, and may finish its job first.";function Dr({job:{queue:e,
id:t},worker:n,inRow:o}){let s=async()=>(await xe("POST",ae("queues",e,"jobs",t,"free"),{worker:n}),{text:"Freed the job."}),r=l`Do this only if <b><bdi>${n}</bdi></b> has vanished. The attempt ends, and another
		worker can take the job. A worker that still lives is not stopped, so the job may run twice. Laravel counts
		the try, so it fails a job that has no try left.`;return l`<${lt} verb="Free job" of=${o?t:void 0} style=${o?"small":""} act=${s}
		ask=${[`Free job ${t}?`,r,"Cancel"]} />`}var eu=new Map([["pause",{label:"Paused",cause:"the end of the pause"}],["hold",{label:"Held",cause:"the end of the queue's hold"}],["concurrency",{label:"Concurrency",cause:"the queue's concurrency l\
imit"}],["rate",{label:"Rate",cause:"the queue's rate limit"}],["group_hold",{label:"Group held",cause:"the end of the group's hold"}],["group_concurrency",{label:"Group concurrency",cause:"the group'\
s concurrency limit"}],["group_rate",{label:"Group rate",cause:"the group's rate limit"}]]),Bs=e=>eu.get(e)?.label??e,Ir=e=>/concurrency|rate/.test(e)?`${Bs(e)} limit`:Bs(e),eo=e=>eu.get(e)?.cause??(e||
"a free process");function to({label:e,of:t,style:n,...o}){return et()?l`<button class=${n} aria-label="${e} ${t}" onClick=${()=>vo(r=>l`<${Lp} ...${o} close=${r} />`)}>${e}</button>`:null}function Lp({title:e,verb:t,act:n,
children:o,close:s}){let[r,a]=V(!1),[i,c]=V("");async function f(p){if(p.preventDefault(),r)return;let h=p.target,m=Object.fromEntries([...new FormData(h)].map(([_,y])=>[_,String(y).trim()]));a(!0);try{
let _=await n(m);na(typeof _=="string"?{text:_}:_),h.isConnected&&s()}catch(_){let y=$e(it(_).message);h.isConnected?c(y):na({text:y,bad:!0})}a(!1),ts()}return l`<form onSubmit=${f}>
		<h2 id="question">${e}</h2>
		${o}
		${i&&l`<div role="alert"><${X} tone="bad">${i}<//></div>`}
		<div class="actions">
			<button type="button" onClick=${s}>Cancel</button>
			<button class="primary" aria-disabled=${r}>${t}</button>
		</div>
	</form>`}function Dn({label:e,children:t}){return l`<label class="field"><span>${e}</span>${t}</label>`}var Fp=[60,300,900,3600,4*3600,12*3600,86400,7*86400];function Hs(){let[e,t]=V("900");return l`<${Dn} label="How long">
		<select name="for" value=${e} onChange=${o=>t(o.currentTarget.value)}>
			${Fp.map(o=>l`<option value=${o}>${Ue(o)}</option>`)}
		</select>
	<//>`}function tu({state:e,stopping:t,step_count:n}){return n!==void 0&&e!=="completed"&&!t}function fa({job:{id:e,queue:t,awaits:n},label:o,style:s}){let r=n?.kind==="signal"?n.name:"";async function a({name:i,
value:c}){let f=i===r.replace(/[\r\n]/g,"").trim()?r:i,p=await xe("POST",ae("queues",t,"signals"),qp(e,f,c));return p.duplicate?`The job has the signal \u201C${f}\u201D already, and keeps its first value.`:
p.woken?`The signal \u201C${f}\u201D has woken the job.`:`The job does not wait for \u201C${f}\u201D now. It keeps the signal until it does.`}return l`<${to} label=${o} of="to job ${e}" style=${s} title="Signal job ${e}"
			verb="Send" act=${a}>
		<${Dn} label="Name">
			<input name="name" required defaultValue=${r} autocomplete="off" autocapitalize="off" />
		<//>
		<${Dn} label="Value as JSON (optional)">
			<textarea name="value" rows="3" placeholder="true" spellcheck=${!1} autocapitalize="off"></textarea>
		<//>
		<p class="muted">The first signal of a name counts. It cannot be taken back.</p>
	<//>`}function qp(e,t,n){let o=n||"true";try{JSON.parse(o)}catch{throw new Nn(400,'The value is not JSON. Write it like 42, "a text" or {"by": "post"}.')}return`{"job":${JSON.stringify(e)},"name":${JSON.
stringify(t)},"value":${o}}`}function da({steps:e,step_count:t=0}){return(e?ua(e).length:t)>0}function nu({job:{id:e,steps:t},retry:n,style:o}){let s=t?l`<bdi>${Zc(ua(t))}</bdi>`:"all that it has fini\
shed";return l`<${to} label="Retry…" of="job ${e}" style=${o} title="Retry job ${e}?" verb="Retry"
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
	<//>`}function ou({kind:e,name:t}){return e==="sleep"?["End the sleep now?",`The sleep \u201C${t}\u201D ends, and the job goes on.`,"Cancel"]:["Time the wait out now?",`The wait for \u201C${t}\u201D times\
 out. The job goes on without that signal, and refuses it if it comes.`,"Cancel"]}var Dp={ready:"calm",delayed:"calm",reserved:"accent",failed:"bad",completed:"good"};function jr({job:{state:e,stopping:t,stopped:n,worker:o}}){return t||n?l`<${me} tone="warn">${n?"Stopped":"Stopping"}<//>`:
ls(o)?l`<${me} tone="calm">Offered<//>`:l`<${me} tone=${Dp[e]}>${Ln[e]}<//>`}function su({job:e,onGone:t}){let{id:n,queue:o,stopped:s}=e,r=async()=>(t(mt(await xe("POST",ae("queues",o,"jobs",n,"rerun")))),
{text:"It runs again, as a new job."}),a=s?"It starts from the beginning, and repeats what it did before it was stopped.":"It is completed, and will do all its work a second time. It also counts again\
 for a batch or a chain.",i=da(e)?" All its steps run again, and push their jobs again. It keeps its signals.":"";return l`<${lt} verb="Run again" act=${r} ask=${[`Run job ${n} again?`,a+i,"Cancel"]} />`}
function Wr({job:e,inRow:t,onGone:n}){let{id:o,queue:s,state:r,stopping:a,awaits:i}=e,c=r==="reserved"&&rs(e.worker),f=async(O="retry")=>{let G=await xe("POST",ae("queues",s,"failed",o,O));return n?.(
mt(G)),{text:"Retried as a new job.",href:n?void 0:mt(G)}},p=async()=>(await xe("POST",ae("queues",s,"jobs",o,"run")),{text:"The job is ready, and runs when a process is free."}),h=async()=>(await xe(
"DELETE",ae("queues",s,r==="failed"?"failed":"jobs",o))).stopping?{text:`The job was asked to stop.${c?` ${Ws}`:""}`}:(n?.(),{text:"Deleted the job."}),m=t?`job ${o}`:void 0,_=t?"small":"primary",y=r===
"reserved"?"Stop":"Delete",v=c?`It is not tried again. ${Ws}`:"It is interrupted, and not tried again.",M=r==="reserved"?v:"This cannot be undone.",R=da(e)?l`<${nu} job=${e} style=${_} retry=${f} />`:
l`<${lt} verb="Retry" of=${m} style=${_} act=${f} />`,k=i?.kind==="signal",P=r==="delayed"&&!(k&&t);return l`${r==="failed"&&R}
		${k&&l`<${fa} job=${e} label=${t?"Signal\u2026":"Send a signal\u2026"} style=${_} />`}
		${P&&l`<${lt} verb="Run now" of=${m} style=${k?"":_} act=${p}
			ask=${i?ou(i):void 0} />`}
		${!k&&!t&&tu(e)&&l`<${fa} job=${e} label="Send a signal…" />`}
		${c&&!t&&l`<${Dr} job=${e} worker=${c} />`}
		${r!=="completed"&&!a&&l`
			<${lt} verb=${y} of=${m} style=${t?"plain":""} act=${h}
					ask=${[`${y} job ${o}?`,M]}>
				${t?l`<${jt} name="delete" />`:void 0}
			<//>
		`}`}var Ip=262144,ru=String.raw`"((?:[^"\\]+|\\u\w{4}|\\[^u])*)`,jp=new RegExp(String.raw`^\{"uuid":.*?"data":\{"commandName":"[^"]*","command":${ru}`),Wp=new RegExp(String.raw`^\{"messenger":1,"(php|body|base64)":${ru}`),
Bp=new RegExp("^(?:job|connection|queue|delay|afterCommit|middleware|chained|chain(?:Connection|Queue|CatchCallbacks)|batchId|messageGroup|deduplicator|debounceOwner|uniqueLockOwner|tries|timeout|back\
off|maxExceptions)$"),Hp=new Map([["Symfony\\Component\\Mime\\Email",["text","","html","","attachments"]],["Symfony\\Bridge\\Twig\\Mime\\TemplatedEmail",["htmlTemplate","textTemplate","context"]]]);function ha(e){
let t=e.slice(0,Ip),n=jp.exec(t)?.[1];if(n)return zp(ma(n));let[,o,s=""]=Wp.exec(t)??[];if(o==="body")return To(ma(s));let r=qn(ia(ma(s)),"message");return r?.text!=="Symfony\\Component\\Mailer\\Messenge\
r\\SendEmailMessage"?r:Gp(qn(r,"message")??r)}function lu(e){let t=ha(e);return t?Is(t):e.startsWith('{"messenger":1,')?"":Is(To(e))}var ma=e=>qn(To(`["${e}"]`),"0")?.text??"",au=e=>({kind:"object",text:"",
members:e}),pa=(e=[])=>e.filter(([,{kind:t,text:n,members:o}])=>t==="literal"?n!=="null":n!==""||o?.length!==0);function zp(e){if(e.startsWith("eyJpdiI6"))return{kind:"literal",text:"encrypted"};let t=ia(
e);if(!t?.members)return;let n=Up(t).filter(([o])=>!Bp.test(o));return au(n.map(([o,s])=>[o,Vp(s)]))}function Vp(e){return e.text.endsWith("\\ModelIdentifier")&&e.members?{kind:"literal",text:qs(e)}:e}
function Up(e){let{text:t,members:n=[]}=e,o=s=>pa(qn(e,s)?.members);switch(t){case"Illuminate\\Mail\\SendQueuedMailable":return o("mailable");case"Illuminate\\Broadcasting\\BroadcastEvent":return o("e\
vent");case"Illuminate\\Notifications\\SendQueuedNotifications":return[...o("notification"),...n.filter(([s])=>/^(notifiables|channels)$/.test(s))];case"Illuminate\\Events\\CallQueuedListener":{let s=o(
"data");return s.length===1&&s[0][1].members?pa(s[0][1].members):s}}return n}function Gp(e){let n=(qn(iu(e),"headers")?.members??[]).map(([r,a])=>[r,{kind:"string",text:cu(a).join(", ")}]),o=Hp.get(e.
text),s=o?pa(e.members).map(([r,a])=>[o[Number(r)],a]):[["message",e]];return au([...n,...s.filter(([r])=>r)])}function iu(e){let t=qn(e,"0");if(t?.text==="Symfony\\Component\\Mime\\Header\\Headers")return t;
let n=e.members?.findLast(([,{kind:o}])=>o==="list");return n&&iu(n[1])}function cu({members:e=[]}){return e.flatMap(([t,n])=>n.kind==="string"&&/^(value|address|date|\d+)$/.test(t)?[n.text]:cu(n))}var uu=100,Jp=600;function Mo({value:e,depth:t=0}){let[n,o]=V(uu),{members:s}=e;if(!s)return l`<${fu} value=${e} />`;let r=t<4&&s.length<=24,a=e.text.endsWith("\\Messenger\\Envelope")?"stamps":void 0,
i=()=>o(n+10*uu);return l`<ul>
		${s.slice(0,n).map(([c,f])=>l`
			<${Qp} name=${c} value=${f} depth=${t} open=${r&&c!==a} />
		`)}
		${s.length>n&&l`<li>
			<button class="link" onClick=${i}>${C(s.length-n)} more</button>
		</li>`}
		${s.length===0&&l`<li class="muted">empty</li>`}
	</ul>`}function Qp({name:e,value:t,depth:n,open:o}){let s=st(()=>Pr(t),[t]),[r,a]=V(o&&(n<2||(s.members?.length??0)<=8)),[i,c]=V(!1),f=l`<bdi class="name">${e}</bdi>`;if(Ds(e)&&!i&&s.text!=="null")return l`<li>
			${f} ${Cr} <button class="link" aria-label="Show ${e}" onClick=${()=>c(!0)}>Show</button>
		</li>`;if(!s.members)return l`<li>${f} <${fu} value=${s} revealed=${i} /></li>`;let p=U(s.members.length,s.kind==="list"?"item":"key");return s.members.length===0?l`<li>${f} <span class="muted">${s.
text||"empty"}</span></li>`:l`<li>
		<details open=${r} onToggle=${m=>a(m.currentTarget.open)}>
			<summary>${f} <span class="muted">${s.text||p}</span></summary>
			${r&&l`<${Mo} value=${s} depth=${n+1} />`}
		</details>
	</li>`}function fu({value:{kind:e,text:t},revealed:n=!1}){let[o,s]=V(!1),r=t.slice(0,Jp),a=o?t:n?r:Er(r);return l`<bdi class=${e}>${a||'""'}</bdi>
		${a!==t&&l`${" "}<button class="link" onClick=${()=>s(!0)}>Show all</button>`}`}function du({job:{payload:e,payload_bytes:t},kept:n}){let[o,s]=V(!1),[r,a]=V(!1),i=st(()=>ha(e),[e]),c=st(()=>i&&!r?i:To(e),[e,r]),f=l`${n<t?`the first ${Gt(n)} of ${Gt(t)}`:Gt(t)}
		${i&&!o&&l`
			<button class="link" onClick=${()=>a(!r)}>${r?"Own data":"Whole"}</button>
		`}
		<button class="link" onClick=${()=>s(!o)}>${o?"Show as a tree":"Show as text"}</button>`;return l`<${q} title="Payload" aside=${f}>
		${n<t&&l`<${X} tone="calm">The rest was not kept, so this job cannot run again as it is.<//>`}
		${o?l`<${ko} label="Payload">${e}<//>`:l`<div class="tree"><${Mo} key=${r} value=${c} /></div>`}
	<//>`}function mu({text:e}){let t=st(()=>Nr(e),[e]);return l`<${q} title="Result">
		${Rr(e)?l`<p class="inside muted">It is encrypted. Only the application can read it.</p>`:l`<div class="tree"><${Mo} value=${t} /></div>`}
	<//>`}function pu({job:{queue:e,id:t,worker:n},take:o}){if(ls(n))return null;let s=ae("queues",e,"jobs",t),r=!!rs(n);return l`<div class="running">
		<${eh} path="${s}/output" remote=${r} />
		${!r&&l`<${Kp} path="${s}/stack" take=${o} />`}
	</div>`}function $a(){return l`<p class="muted">
		Nothing was logged. A setting brings the framework’s log here: see <code>docs/progress.md</code>.
	</p>`}function Kp({path:e,take:t}){let[n,o]=V(Number(t)),[s,r]=V({request:0});Ot(()=>{if(n===0)return;let m=new AbortController;return Sn(e,m.signal).then(_=>r({request:n,stack:_}),_=>m.signal.aborted||
r({request:n,problem:it(_).message})),()=>m.abort()},[e,n]);let{stack:a,problem:i}=s,c=s.request!==n,f=i??a?.unavailable,h=l`<button class="small" aria-disabled=${c} onClick=${()=>c||o(n+1)}>
		${s.request===0?"Show the stack":"Look again"}
	</button>`;return l`<${q} title="Where it is now" aside=${h}>
		<div class="inside" aria-live="polite" aria-busy=${c}>
			${s.request===0&&l`<p class="muted">
				${c?"Asking its process\u2026":"Its PHP stack shows the line. The job is not disturbed."}
			</p>`}
			${f&&l`<${X} tone="warn">There is no stack: ${f}.<//>`}
			${a&&!f&&l`<${Yp} stack=${a} />`}
		</div>
		${a&&!f&&l`<${Zp} stack=${a} />`}
	<//>`}var hu=({file:e})=>e!==""&&!e.includes("/vendor/");function Yp({stack:{frames:e,at:t,approximate:n}}){let o=e.find(hu)??e.find(({file:r})=>r),s=o&&l`${o===e[0]?" at ":", called from "}
		<b><bdi>${o.file.split("/").at(-1)}</bdi>, line ${o.line}</b>`;return l`<p class="place">In <code>${e[0].function}</code>${s}</p>
		<p class="muted">Seen <${pe} at=${t} />.${n&&" The job may be further on than this line."}</p>`}function Zp({stack:{frames:e,cut:t}}){return l`<div class="inside"><div class="frames" tabindex="0" role="group" aria-label="Stack">
		<ol>
			${e.map(n=>l`<li class=${hu(n)?"own":""}>
				<bdi>${n.function}</bdi>
				${n.file&&l`<bdi class="muted">${n.file}:${n.line}</bdi>`}
			</li>`)}
		</ol>
		${t&&l`<p class="muted">The outer frames are left out.</p>`}
	</div></div>`}var Xp=8;function eh({path:e,remote:t}){let{data:n,problem:o}=j(e,ye),s=n?.output.replace(/\x1b\[[\d;]*m/g,"").trimEnd(),r=we(null),a=we(!0);We(()=>{a.current&&r.current?.scrollTo(0,r.current.
scrollHeight)},[s]);let i=()=>{let{scrollHeight:h=0,scrollTop:m=0,clientHeight:_=0}=r.current??{};a.current=h-m-_<Xp},c=!(t&&n?.running)&&n?.unavailable,f=n?c&&`No output can be shown: ${c}`:o?.message,
p=f?l`<p class="muted">${$e(f)}</p>`:n&&l`<${$a} />`;return l`<${q} title="Output so far"><div class="inside">
		${s?l`<pre ref=${r} onScroll=${i} tabindex="0" role="group"
				aria-label="Output so far">${s}</pre>`:p}
	</div><//>`}var zs=5,th=100,nh=4096;function Vs({name:e}){return l`<bdi class="step-name">${e}</bdi>`}function Us({awaits:{kind:e,name:t}}){return l`${e==="sleep"?"Sleeps at":"Waits for the signal"} <${Vs} name=${t} />`}
function ga({job:e}){return!e.due_at||Lr(e)?"without a time-out":l`until ${Ne(W(e.due_at))} (<${pe} at=${e.due_at} />)`}function $u({steps:e}){let[t,n]=V(!1),o=a=>a.map(i=>l`<${oh} key="${i.kind} ${i.
name}" step=${i} />`),s=e.length>3*zs,r=e.slice(zs);return l`${o(e.slice(0,zs))}
		${s&&l`<li class="fold">
			<button class="link" aria-expanded=${t} onClick=${()=>n(!t)}>
				${t?"Hide":"Show"} ${U(r.length-zs,"more step")}
			</button>
		</li>`}
		${o(s&&!t?r.slice(-zs):r)}`}function oh({step:e}){let[t,n]=sh(e),o=l`<span class="muted">${t}</span> <${Vs} name=${e.name} />`;return l`<${Wt} title=${o} at=${js(e)} tone="${n} step">
		<p class="muted">${rh(e)}${e.sent_by&&l`, sent <${Fr} origin=${e.sent_by} />`}</p>
		${e.result&&e.result!=="null"&&l`<${lh} step=${e} text=${e.result} />`}
		${e.pushed_count>0&&l`<${ah} step=${e} />`}
	<//>`}function sh({kind:e,ended_at:t,timed_out:n}){return e==="step"?["Step","good"]:e==="sleep"?["Sleep",t?"calm":"warn"]:t&&!n?["Signal","accent"]:["No signal","warn"]}function rh({kind:e,started_at:t,
ended_at:n,until:o,timed_out:s}){if(e==="step")return"";if(!t)return"came before any wait for it";if(!n)return"was cut off, because the job expired";let r=_e(W(n)-W(t)),a=!o||W(n)<W(o)?", ended early \
by \u201CRun now\u201D":"";return e==="sleep"?`slept for ${r}${a}`:s?`timed out after ${r}${a}`:`came after a wait of ${r}`}function lh({step:{kind:e,name:t},text:n}){let[o,s]=V(!1),r=e==="signal"?"Va\
lue":"Result",a=n.length>nh||Ds(t),i=st(()=>a&&!o?void 0:Nr(n),[n,a&&!o]),c=st(()=>a||!i?.members?Gt(new Blob([n]).size):Is(i)||"empty",[n,a]);return Rr(n)?l`<p class="result muted">${r} encrypted</p>`:
i&&!a&&!i.members&&n.length<=th?l`<p class="result">
			<span class="muted">${r} </span><span class="tree"><${Mo} value=${i} /></span>
		</p>`:l`<details class="result" onToggle=${p=>s(p.currentTarget.open)}>
		<summary>${r} <bdi>${c}</bdi></summary>
		${o&&l`<div class="tree" tabindex="0" role="group" aria-label="${r} of ${t}">
			<${Mo} value=${i} />
		</div>`}
	</details>`}function ah({step:{pushed:e,pushed_count:t}}){return l`<p class="pushed muted">
		<span>Pushed </span>
		${e.map(n=>l`<a class="tag" href=${mt(n)}>
			<bdi>${n.queue}</bdi> <span class="muted">${n.id}</span>
			${n.duplicate&&l`<span> had the key, so no job was pushed</span>`}
		</a>`)}
		${t>e.length&&l`<span> and ${C(t-e.length)} more</span>`}
	</p>`}var ih=65536,ch=262144,uh=256;function gu({payload:e,state:t,progress:n,result:o="",steps:s=[]}){return e.length+o.length>ih?t==="reserved"&&n?Te:rt*4:s.reduce((a,i)=>a+uh+(i.result?.length??0),0)<=ch?
ye:t==="ready"||t==="reserved"?Te:rt}function bu({params:{queue:e="",id:t="",stack:n}}){let[o,s]=V(ye),r=j(ae("queues",e,"jobs",t),o),a=ss(),{data:i,problem:c}=r,f=st(()=>new Blob([i?.payload??""]).size,
[i?.payload]);if(i&&gu(i)!==o&&s(gu(i)),!i||c?.status===404){let M=l`<${q}>
			<${ne} title="This job is no longer here">
				It was deleted, or completed and not kept.
				See <a href=${T("jobs",{queue:e})}>the other jobs of ${e}</a>.
			<//>
		<//>`;return l`<${ce} title="Job ${t}" above=${["Jobs",T("jobs")]} />
			${c?.status===404?M:l`<${se} of=${r} />`}`}let p=T("jobs",{queue:e,state:i.state}),h=[i.stopped?`Jobs of ${e}`:`${Ln[i.state]} in ${e}`,p],m=l`<${jr} job=${i} />`,_=f>=i.payload_bytes,y=location.hash,
v=M=>{location.hash===y&&wo(M??p)};return l`<${ce} title=${i.name||`Job ${i.id}`} above=${h} badge=${m}>
			<${Wr} job=${i} onGone=${v} />
			${i.state==="completed"&&_&&l`<${su} job=${i} onGone=${v} />`}
		<//>
		${i.id!==t&&l`<${X} tone="calm">
			Job <code>${t}</code> was retried. This is its newest job, <code>${i.id}</code>.
		<//>`}
		${i.dead_letter&&l`<${X} tone="calm">
			pogod has pushed this job to report a failed job. Its payload says which one.
		<//>`}
		${i.awaits&&l`<${X} tone="calm"><${Us} awaits=${i.awaits} /> <${ga} job=${i} />.<//>`}
		${i.progress&&l`<${q} title=${i.state==="reserved"?"Progress":"Last progress"}>
			<div class="inside"><${Xn} of=${i.progress} running=${i.state==="reserved"} /></div>
		<//>`}
		${i.result&&l`<${mu} text=${i.result} />`}
		${i.state==="reserved"&&l`
			<${pu} key="${i.id} ${i.reserved_at}" job=${i} take=${!!n} />
		`}
		<div class="job">
			<${q} title="Time line"><${ph} job=${i} nameOf=${a} /><//>
			<div class="stack">
				<${du} job=${i} kept=${f} />
				<${q} title="Details"><${fh} job=${i} /><//>
			</div>
		</div>`}function fh({job:e}){return l`<${Jt} rows=${[["Id",l`<code>${e.id}</code>`],["Retry of",e.original_id!==e.id&&l`<code>${e.original_id}</code>`],["Payload",e.payload_corrected&&"corrected by \
an admin"],["Name",e.name&&l`<a href=${T("name",{name:e.name})}><${Pt} name=${e.name} /></a>`],["Queue",l`<a href=${T("queue",{name:e.queue})}>${e.queue}</a>`],["Group",e.group&&l`
			<a href=${T("jobs",{queue:e.queue,group:e.group})}><bdi>${e.group}</bdi></a>
		`],["Tags",e.tags.length>0&&l`<div class="tags"><${Nc} tags=${e.tags} /></div>`],["Priority",e.priority],[e.original_id===e.id?"Attempts":"Attempts of this retry",Ar(e)],["At most once",e.at_most_once&&
"yes"],["Time-out",e.timeout&&_e(e.timeout)],["Back-off",Qc(e).map(_e).join(", ")],["Expires",e.expires_at&&l`<${pe} at=${e.expires_at} />`],["Unique key",e.unique_key]]} />`}var dh=new Map([["acked",
["was acked","good"]],["failed",["failed","bad"]],["error",["threw an error","bad"]],["timed_out",["timed out","bad"]],["crashed",["crashed its process","bad"]],["released",["was released","warn"]],["\
unsettled",["ended without an ack","warn"]],["interrupted",["was interrupted","warn"]],["stopped",["was stopped","warn"]]]),[_u,mh]=[-1/0,1/0];function ph({job:e,nameOf:t}){let{trail:n=[],steps:o=[],awaits:s}=e,
r={nameOf:t,steps:o},a=(p,h)=>[p.id===e.original_id?_u:W(p.pushed_at),l`<${gh} key=${p.id} job=${e} of=${p} before=${h} />`],i=[...ba(e.trail_omitted,"earlier job"),...n.flatMap((p,h)=>[a(p,n[h-1]),...bh(
p,r)]),a(e,n.at(-1)),...hh(e,r)],c=o.filter(({kind:p,name:h})=>p!==s?.kind||h!==s.name),f=Xc(c,i.map(([p])=>p));return l`<ol class="timeline">
		${f.flatMap((p,h)=>[p[0]&&l`<${$u} key="${p[0].kind} ${p[0].name}" steps=${p} />`,i[h]?.[1]])}
	</ol>`}function ba(e,t){return e>0?[[_u,l`<${Wt} title="${U(e,t)}, not kept" />`]]:[]}function hh(e,t){let{history:n,state:o,ended_at:s}=e,r=n.at(-1),a=(n[0]?.attempt??1)-1,i=!!r?.reason&&e.reason.startsWith(
r.reason.slice(0,200)),c=ba(a,"earlier attempt");for(let[f,p]of n.entries()){let h=n[f-1]?.ended_at??(a?void 0:e.pushed_at),m=p===r?{...p,reason:i?e.reason:p.reason,output:e.output||p.output}:p;c.push(
[W(p.ended_at),l`
			<${yu} key="${e.id} ${f}" ...${t} open=${p===r} after=${h} attempt=${m} />
		`])}return o==="failed"&&s&&c.push([W(s),l`<${Wt} title="The job failed" at=${s} tone="bad">
			${!i&&l`<${Oo} text=${e.reason} open />`}
		<//>`]),[...c,[mh,l`<${$h} job=${e} nameOf=${t.nameOf} />`]]}function $h({job:e,nameOf:t}){let{state:n,awaits:o}=e;if(o){let s=e.steps?.find(({kind:a,name:i})=>a===o.kind&&i===o.name)?.started_at,r=l`<span class="muted"><${Us} awaits=${o} /></span>`;
return l`<${Wt} title=${r} at=${s} tone="accent">
			<p class="muted"><${ga} job=${e} /></p>
		<//>`}return n==="ready"?l`<${Wt} title="Waits for ${eo(e.waits_for)}" tone="accent" />`:n==="delayed"?l`<${Wt} title="Due" at=${e.due_at} tone="accent" />`:ls(e.worker)?l`<${Wt} title="Offered to a remote worker" tone="accent" />`:
n==="reserved"&&l`
		<${Wt} title="Attempt ${e.attempts} is running" at=${e.reserved_at} tone="accent">
			<p class="muted">
				for ${pt(e.reserved_at??e.pushed_at)}, in ${wu(e.worker,e.reserved_by,t)}
			</p>
			${e.lease_ends_at&&l`<p class="muted">
				It times out <${pe} at=${e.lease_ends_at} />. A remote worker’s stack is unavailable.
			</p>`}
		<//>
	`}function wu(e,t,n){let o=rs(e);return o?l`the remote worker <bdi>${o}</bdi>`:`${e} on ${n(t)}`}function gh({job:e,of:{id:t,pushed_at:n},before:o}){let s=l`as job <code>${t}</code> `;if(t===e.original_id)
return l`<${Wt} title="Pushed" at=${n}>
			<p class="muted">${t!==e.id&&s}<${Fr} origin=${e.origin} /></p>
		<//>`;let r=!o||o.outcome==="failed"?"Retried":"Run again";return l`<${Wt} title=${o?.corrected?`${r} with a corrected payload`:r} at=${n} tone="accent">
		<p class="muted">${s}</p>
	<//>`}function bh(e,t){let{history:n,reason:o}=e,s=n[0]?n[0].attempt-1:e.attempts,r=n.at(-1)?.reason.startsWith(o),a=ba(s,"attempt");for(let[i,c]of n.entries())a.push([W(c.ended_at),l`
			<${yu} key="${e.id} ${i}" ...${t} open=${!1} attempt=${c}
				after=${n[i-1]?.ended_at??(s?void 0:e.pushed_at)} />
		`]);return e.outcome==="failed"&&a.push([W(e.ended_at),l`<${Wt} title="The job failed" at=${e.ended_at} tone="bad">
			${!r&&l`<${Oo} text=${o} />`}
		<//>`]),a}function yu({attempt:e,after:t,open:n,nameOf:o,steps:s}){let r=e.outcome==="released"?xc(e.output):void 0,{reason:a,output:i}=r?.reason?r:e,[c,f]=dh.get(r?.reason?"error":e.outcome)??[e.outcome,
"calm"],p=_e(W(e.ended_at)-W(e.started_at)),h=e.outcome==="postponed"&&", and spent no attempt",m=h?Kc(e,s):`Attempt ${e.attempt} ${c}`,_=t&&!s.some(y=>y.started_at)?W(e.started_at)-W(t):0;return l`<${Wt} title=${m} at=${s.
length?e.ended_at:e.started_at} tone=${f}>
		<p class="muted">
			${_>=1&&`began ${Ue(_)} later, `}ran ${p} in ${wu(e.worker,e.node,o)}${h}
		</p>
		${!h&&e.outcome!=="acked"&&l`<${_h} attempt=${e} steps=${s} />`}
		<${Oo} text=${a} open=${n} />
		<${Gs} text=${i} open=${n} />
		${n&&!h&&!e.output&&l`<${$a} />`}
	<//>`}function _h({attempt:e,steps:t}){if(e.failed_step)return l`<p>The step <${Vs} name=${e.failed_step} /> has thrown.</p>`;let n=Yc(e,t);return n&&l`<p class="muted">The last finished step was <${Vs} name=${n.
name} />.</p>`}function Oo({text:e,open:t}){let[n,...o]=e.replace(/^Laravel: /,"").split(`
`),s=o.join(`
`).replace(/^Stack trace:\n/,"").trimEnd();return l`${n&&l`<p class="why">${n}</p>`}
		${s&&l`<details open=${t}>
			<summary>Stack trace</summary>
			<${ko} label="Stack trace">${s}<//>
		</details>`}`}function Gs({text:e,open:t}){let n=e.replace(/\x1b\[[\d;]*m/g,"").trimEnd();return n&&l`<details open=${t}>
		<summary>Output</summary>
		<${ko} label="Output">${n}<//>
	</details>`}function no(e){let[t,n]=V(!1),o=j(e?fe("jobs/reasons",e):"",t?300:Te);return Ot(()=>n(o.data?.complete===!1&&!o.problem),[o.data,o.problem]),o}function oo({polled:e,filter:t,most:n=6}){let[o,s]=V(!1),
{reasons:r=[],complete:a=!0,other:i=0}=e.data??{},c=[{title:"Reason",cell:({key:p,label:h})=>l`<a class="row two-lines whole" title=${pn(h)}
					href=${T("jobs",{state:"failed",...t,reason:p})}>
				${pn(h)||"No reason was given"}
			</a>`},{title:"Latest",style:"number w8 medium muted",cell:p=>l`<${pe} at=${p.newest_at} />`},{title:"Jobs",style:"number w6",cell:p=>l`<b class="bad">${C(p.count)}</b>`}],f=r.length>n&&l`<button class="link" onClick=${()=>s(
!o)}>
		${o?"Show fewer":`Show all ${U(r.length,"reason")}`}
	</button>`;return l`<${q} title="Failures by reason" aside=${a?f:"Still counting\u2026"}>
		${!e.data&&l`<${se} of=${e} />`}
		${e.data&&r.length===0&&a&&l`<${ne} title="No failed jobs">
			A job that has used up its attempts is kept here, until you retry or delete it.
		<//>`}
		${r.length>0&&l`
			<${Re} label="Failures by reason" columns=${c} rows=${o?r:r.slice(0,n)}
				id=${p=>p.key} />
		`}
		${i>0&&l`<footer>And ${U(i,"job")} with rarer reasons.</footer>`}
	<//>`}var wh=["reasons","messages","names","queues"],yh=1e3,vh=5,vu=()=>({reasons:new Map,messages:new Map,names:new Map,queues:new Map});function ku(e,t){for(let n of wh){let o=e[n];for(let{text:s,count:r}of t[n])
(o.has(s)||o.size<yh)&&o.set(s,(o.get(s)??0)+r)}}function xu({messages:e,reasons:t}){let[n=""]=(e.size===1?e:t).keys();return pn(n)}function Su({contents:e,total:t,ofGroup:n}){let o=a=>pn(a)||"No reas\
on was given",[s,r]=n?["Messages",e.messages]:["Reasons",e.reasons];return l`<div class="contents" tabindex="0" role="group" aria-label="What these jobs are">
		<${_a} title="Queues" shares=${e.queues} total=${t} show=${String} />
		<${_a} title="Names" shares=${e.names} total=${t}
			show=${a=>a||"No name"} />
		<${_a} title=${s} shares=${r} total=${t} show=${o} />
	</div>`}function _a({title:e,shares:t,total:n,show:o}){if(t.size===0)return null;let s=[...t].sort((a,i)=>i[1]-a[1]).slice(0,vh),r=s.reduce((a,[,i])=>a-i,n);return l`<h3>${e}</h3>
		<ul>
			${s.map(([a,i])=>l`<li><b>${C(i)}</b> <bdi>${o(a)}</bdi></li>`)}
			${r>0&&l`<li class="muted"><b>${C(r)}</b> <span>more</span></li>`}
		</ul>`}function Br(e){return e?{failed:"Failed",completed:"Ended"}[e]??"Pushed":"Ended or pushed"}var Tu=e=>/^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)$/.test(e)&&!isNaN(W(e));function Mu(e){return e.trim().
toLowerCase()==="reload"?"this reload":e.trim().toLowerCase()==="previous-reload"?"the reload before this one":Tu(e)?Ne(W(e)):/^\d{4}[-/]/.test(e)?/(?:Z|UTC|GMT|:\d\d\s*[+-][\d:]+)$/i.test(e)?e:`${e} \
UTC`:/^[\d.]+$/.test(e)?`${e} s ago`:`${e} ago`}var kh=[["","Any time"],["reload","Since this reload"],["1h","1 hour"],["24h","24 hours"]];function Ou({filter:e,reloadedAt:t}){let{since:n="",before:o,
state:s}=e,r=`This node last reloaded or started on ${Ne(W(t))}`,a=()=>vo(i=>l`<${xh} filter=${e} close=${i} />`);return l`<div class="period">
		<div class="choice" role="group" aria-label="${Br(s)} when">
			${kh.map(([i,c])=>l`<a href=${Se({since:i,before:""})}
				title=${i==="reload"?r:void 0} aria-current=${i===n&&!o}>${c}</a>`)}
		</div>
		<button class="link" onClick=${a}>Other times…</button>
		${n==="reload"&&l`<a href=${Se({since:"previous-reload"})}>Since the reload before</a>`}
	</div>`}function wa(e=""){if(!Tu(e))return"";let t=new Date(e);return new Date(t.getTime()-t.getTimezoneOffset()*6e4).toISOString().slice(0,16)}function xh({filter:e,close:t}){function n(s){s.preventDefault();
let r=new FormData(s.target),a=i=>r.get(i)?new Date(String(r.get(i))).toISOString():"";t(),Yn(Se({since:a("since"),before:a("before")}))}let o=wa(new Date().toISOString());return l`<form onSubmit=${n}>
		<h2 id="question">${Br(e.state)} when?</h2>
		<${Dn} label="Since">
			<input type="datetime-local" name="since" max=${o} defaultValue=${wa(e.since)} />
		<//>
		<${Dn} label="Before">
			<input type="datetime-local" name="before" max=${o} defaultValue=${wa(e.before)} />
		<//>
		<p>Times are in ${Intl.DateTimeFormat().resolvedOptions().timeZone}. An empty field sets no limit.</p>
		<div class="actions">
			<button type="button" onClick=${t}>Cancel</button>
			<button class="primary">Show jobs</button>
		</div>
	</form>`}var Pu={state:"State",queue:"Queue",q:"Search",id:"Id",name:"Name",name_contains:"Name contains",unnamed:"Name",tag:"Tag",group:"Group",text:"Payload contains",error:"Error contains",reason:"Reason",since:"\
since",before:"before"},Cu={...Object.fromEntries(Object.keys(Pu).map(e=>[e,null])),state:Object.keys(Ln),unnamed:["1","true"]};function Hr(e,t){return Object.entries(Pu).filter(([n])=>e[n]).map(([n,o])=>{
let s=e[n];if(n==="since"||n==="before")return{key:n,label:`${Br(e.state)} ${o}`,value:Mu(s)};let r=Ln[s];return{key:n,label:o,value:{state:r,unnamed:"none",reason:t||`group ${s}`}[n]??s}})}function ya(e){
let t=["state","queue","name","name_contains","unnamed","reason","since","before"];return Object.keys(e).every(n=>t.includes(n))}var Js={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",effect:"Each becomes a new job in its queue. One with steps goes on from its failed step."},Eu={...Js,effect:"Each becomes a new \
job in its queue. One with steps repeats them all, and pushes their jobs again.",options:{from_start:"true"}},Nu={path:"jobs/run",verb:"Run",doing:"Making ready",done:"Made ready",effect:"Their delay \
ends now. That ends a sleep too, and a wait for a signal times out."},zr={path:"jobs/delete",verb:"Delete",doing:"Deleting",done:"Deleted",effect:"This cannot be undone.",danger:!0},Sh={...zr,verb:"St\
op",doing:"Stopping",done:"Stopped",effect:`They are interrupted, and not tried again. ${Ws}`},Th=new Map([["failed",[Js,zr]],["delayed",[Nu,zr]],["ready",[zr]],["reserved",[Sh]]]);function Ru({filter:e,
reason:t}){return et()?Th.get(e.state)?.map(n=>{let o=()=>vo(s=>l`
			<${Oh} deed=${n} filter=${e} reason=${t} close=${s} />
		`);return l`<button key=${n.verb} class=${n.danger?"":"primary"} onClick=${o}>
			${n===Nu?"Run all now\u2026":`${n.verb} all\u2026`}
		</button>`}):null}function Mh(e){let t={matched:0,until:"",contents:vu(),share:0,done:0,skipped:0},[n,o]=V({phase:"counting",filter:e,...t}),s=we(!1);async function r(){let c=Object.keys(e).some(p=>p!==
"queue"&&p!=="state")?1:"",f=n;try{for(let p="",h=0;p!==null&&!s.current;){let m=await Sn(fe("jobs/count",{...f.filter,contents:c,cursor:p}));[p,h]=[m.next_cursor,h+m.scanned],m.contents&&ku(f.contents,
m.contents);let{since:_,before:y}=m;f={...f,filter:{...f.filter,..._&&{since:_},...y&&{before:y}},matched:f.matched+m.count,until:f.until||(m.until??""),share:h/(m.total||1)},o({...f,phase:p===null?"a\
sking":"counting"})}}catch(p){o({...f,phase:"asking",matched:0,problem:it(p)})}}async function a(c){let f={...n,phase:"acting"},p="";try{for(;p!==null&&!s.current;){o(f);let h={...f.filter,...c.options,
until:f.until,...p&&{cursor:p}},m=await xe("POST",c.path,h);p=m.next_cursor,f={...f,done:f.done+m.count,skipped:f.skipped+(m.skipped??0)}}}catch(h){let m=it(h);f={...f,done:f.done+m.count,problem:m}}o(
{...f,phase:"ended",stopped:p!==null}),ts()}let i=()=>void(s.current=!0);return We(()=>(r(),i),[]),{progress:n,act:a,halt:i}}function Oh({deed:e,filter:t,reason:n,close:o}){let[s,r]=V(e),{progress:a,act:i,
halt:c}=Mh(t),{phase:f,matched:p,done:h,skipped:m,stopped:_,problem:y}=a,v=U(p,"job"),M=f==="asking"&&p>0,R={...a.filter,queue:t.queue??"all queues"},k=Hr(R,xu(a.contents)||n),P=we(null);We(()=>void(f===
"acting"&&P.current?.focus()),[f]);let O={counting:"Counting\u2026",asking:p?`${s.verb} ${v}?`:y?"The jobs could not be counted":"No job matches",acting:`${s.doing} ${v}\u2026`,ended:`${s.done} ${U(h,
"job")}`}[f],G=m?", or had a unique key that is taken":"",A=h<p?`The other ${U(p-h,"job")} had changed meanwhile${G}.`:"",oe={counting:`${v} so far.`,asking:p?`${s.effect} Jobs that come after this co\
unt are left alone.`:"",acting:`${U(h,"job")} so far. It goes on while this stays open.`,ended:_?`It ended before all ${v} were done.`:A}[f];return l`<h2 id="question" aria-live="polite">${O}</h2>
		<${Jt} rows=${k.map(({label:Y,value:re})=>[Y,l`<bdi>${re}</bdi>`])} />
		${M&&a.contents.queues.size>0&&l`
			<${Su} contents=${a.contents} total=${p} ofGroup=${!!t.reason} />
		`}
		<p>${oe}</p>
		${M&&e===Js&&l`<label class="option">
			<input type="checkbox" checked=${s===Eu}
				onChange=${()=>r(s===Js?Eu:Js)} />
			<span>Retry jobs with steps from the start</span>
		</label>`}
		${f==="counting"&&l`<progress aria-label="Counted" value=${a.share}></progress>`}
		${f==="acting"&&l`<progress aria-label=${s.done} value=${(h+m)/p}></progress>`}
		${y&&l`<${X} tone="bad">${$e(y.message)}<//>`}
		<div class="actions">
			<button ref=${P} onClick=${f==="acting"?c:o}>
				${f==="acting"?"Stop here":M||f==="counting"?"Cancel":"Close"}
			</button>
			${M&&l`<button class=${s.danger?"danger":"primary"} onClick=${()=>i(s)}>
				${s.verb} ${v}
			</button>`}
		</div>`}var Au=6,va=100;function Lu({queue:{queue:e,groups:t,limits:n}}){let[o,s]=V(!1),r=fe(ae("queues",e,"groups"),{limit:o?va:Au}),a=j(t>0?r:"",Te),{groups:i=[],total:c=0}=a.data??{},f=we(!1);if(f.current||=
t>0||!!n.group_concurrency||!!n.group_rate,!f.current)return null;let p=c>Au&&l`<span>${U(c,"group")}</span>
		<button class="link" onClick=${()=>s(!o)}>
			${o?"Show fewer":c>va?`Show ${C(va)}`:"Show all"}
		</button>`;return l`<${q} title="Largest groups" aside=${p}>
		${t>0&&!a.data?l`<${se} of=${a} />`:i.length===0&&l`<${ne} title="No groups now">A group shows while it has jobs to run.<//>`}
		${i.length>0&&l`<${Ph} queue=${e} groups=${i} />`}
	<//>`}function Ph({queue:e,groups:t}){let n=[{title:"Group",cell:({group:o,held_until:s,waits_for:r})=>l`<div class="with-badge">
					<a class="row" href=${T("jobs",{queue:e,group:o})} title=${o}><bdi>${o}</bdi></a>
				</div>
				<p class=${s?"warn":"muted"}>
					${s?`Held for ${Ue(W(s)-Lt())}`:Ir(r)}
				</p>`},{title:"Ready",style:"number w6",cell:({group:o,pending:s})=>l`<${Fn} n=${s} label="ready in ${o}"
				href=${T("jobs",{queue:e,group:o,state:"ready"})} />`},{title:"Reserved",style:"number w6 small",cell:({group:o,reserved:s})=>l`<${Fn} n=${s} label="reserved in ${o}"
				href=${T("jobs",{queue:e,group:o,state:"reserved"})} />`},et()&&{title:"Actions",style:"buttons w7",cell:o=>l`<${ka} queue=${e} group=${o.group} held=${!!o.held_until} style="small" />`}];return l`<${Re} label="Largest groups" columns=${n} rows=${t}
		id=${o=>o.group} />`}function ka({queue:e,group:t,held:n,style:o}){let s=async()=>(await xe("POST",ae("queues",e,"resume"),{group:t}),{text:`Resumed the group ${t}.`});return n?l`<${lt} verb="Resume" of="the group ${t}" act=${s} style=${o} />`:
l`<${to} label="Hold…" of="the group ${t}" style=${o} verb="Hold" act=${async a=>(await xe("POST",ae("queues",e,"pause"),{group:t,for:Number(a.for)}),`The group ${t} is held for ${Ue(Number(a.for))}\
.`)}
			title=${l`Hold the group <bdi>${t}</bdi>`}>
		<p>What runs now will finish. Its other jobs wait, and spend no attempt. The rest of ${e} goes on.</p>
		<${Hs} />
	<//>`}function xa(e){let{data:t,problem:n}=j(fe("forecasts",{queue:e}),Te);return o=>o.pending>0&&!n?t?.forecasts.find(s=>s.queue===o.queue):void 0}function Ch(e){let t=e<60?5:e<3600?60:600;return Ue(Math.max(
Math.round(e/t),1)*t).replaceAll(" ","\xA0")}function Sa({outlook:e,clears_in:t,per_minute:n}){switch(e){case"clears":return`clears in about ${Ch(t??0)}`;case"grows":return`grows by ${Ze(n)} a minute`;case"\
steady":return"hardly changes";case"unserved":return"stays without a worker";case"unknown":return"has no forecast yet";default:return`stays while ${e}`}}var Eh="uplot",Nh="u-hz",Rh="u-vt",Ah="u-title",Lh="u-wrap",Fh="u-under",qh="u-over",Dh="u-axis",Eo="u-off",Ih="u-select",jh="u-cursor-x",Wh="u-cursor-y",Bh="u-cursor-pt",Hh="u-legend",zh="u-live",Vh="\
u-inline",Uh="u-series",Gh="u-marker",Fu="u-label",Jh="u-value",Ks="width",Ys="height";var qu="bottom",as="left",Ta="right",Ha="#000",Du=Ha+"0",Ma="mousemove",Iu="mousedown",Oa="mouseup",ju="mouseenter",Wu="mouseleave",Bu="dblclick",Qh="resize",Kh="scroll",Hu="change",Qr="dppxchange",za="\
--",ps=typeof window<"u",Ra=ps?document:null,cs=ps?window:null,Yh=ps?navigator:null,Ce,Vr;function Aa(){let e=devicePixelRatio;Ce!=e&&(Ce=e,Vr&&Fa(Hu,Vr,Aa),Vr=matchMedia(`(min-resolution: ${Ce-.001}d\
ppx) and (max-resolution: ${Ce+.001}dppx)`),No(Hu,Vr,Aa),cs.dispatchEvent(new CustomEvent(Qr)))}function Qt(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function La(e,t){let n=e.classList;
n.contains(t)&&n.remove(t)}function Ge(e,t,n){e.style[t]=n+"px"}function hn(e,t,n,o){let s=Ra.createElement(e);return t!=null&&Qt(s,t),n?.insertBefore(s,o),s}function ln(e,t){return hn("div",e,t)}var zu=new WeakMap;
function Tn(e,t,n,o,s){let r="translate("+t+"px,"+n+"px)",a=zu.get(e);r!=a&&(e.style.transform=r,zu.set(e,r),t<0||n<0||t>o||n>s?Qt(e,Eo):La(e,Eo))}var Vu=new WeakMap;function Uu(e,t,n){let o=t+n,s=Vu.
get(e);o!=s&&(Vu.set(e,o),e.style.background=t,e.style.borderColor=n)}var Gu=new WeakMap;function Ju(e,t,n,o){let s=t+""+n,r=Gu.get(e);s!=r&&(Gu.set(e,s),e.style.height=n+"px",e.style.width=t+"px",e.style.
marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var Va={passive:!0},Zh={...Va,capture:!0};function No(e,t,n,o){t.addEventListener(e,n,o?Zh:Va)}function Fa(e,t,n,o){t.removeEventListener(e,n,
Va)}ps&&Aa();function $n(e,t,n,o){let s;n=n||0,o=o||t.length-1;let r=o<=2147483647;for(;o-n>1;)s=r?n+o>>1:Kt((n+o)/2),t[s]<e?n=s:o=s;return e-t[n]<=t[o]-e?n:o}function kf(e){return(n,o,s)=>{let r=-1,a=-1;
for(let i=o;i<=s;i++)if(e(n[i])){r=i;break}for(let i=s;i>=o;i--)if(e(n[i])){a=i;break}return[r,a]}}var xf=e=>e!=null,Sf=e=>e!=null&&e>0,Zr=kf(xf),Xh=kf(Sf);function e$(e,t,n,o=0,s=!1){let r=s?Xh:Zr,a=s?
Sf:xf;[t,n]=r(e,t,n);let i=e[t],c=e[t];if(t>-1)if(o==1)i=e[t],c=e[n];else if(o==-1)i=e[n],c=e[t];else for(let f=t;f<=n;f++){let p=e[f];a(p)&&(p<i?i=p:p>c&&(c=p))}return[i??qe,c??-qe]}function Xr(e,t,n,o){
let s=Yu(e),r=Yu(t);e==t&&(s==-1?(e*=n,t/=n):(e/=n,t*=n));let a=n==10?In:Tf,i=s==1?Kt:an,c=r==1?an:Kt,f=i(a($t(e))),p=c(a($t(t))),h=us(n,f),m=us(n,p);return n==10&&(f<0&&(h=De(h,-f)),p<0&&(m=De(m,-p))),
o||n==2?(e=h*s,t=m*r):(e=Cf(e,h),t=el(t,m)),[e,t]}function Ua(e,t,n,o){let s=Xr(e,t,n,o);return e==0&&(s[0]=0),t==0&&(s[1]=0),s}var Ga=.1,Qu={mode:3,pad:Ga},Xs={pad:0,soft:null,mode:0},t$={min:Xs,max:Xs};
function Kr(e,t,n,o){return tl(n)?Ku(e,t,n):(Xs.pad=n,Xs.soft=o?0:null,Xs.mode=o?3:0,Ku(e,t,t$))}function Oe(e,t){return e??t}function n$(e,t,n){for(t=Oe(t,0),n=Oe(n,e.length-1);t<=n;){if(e[t]!=null)return!0;
t++}return!1}function Ku(e,t,n){let o=n.min,s=n.max,r=Oe(o.pad,0),a=Oe(s.pad,0),i=Oe(o.hard,-qe),c=Oe(s.hard,qe),f=Oe(o.soft,qe),p=Oe(s.soft,-qe),h=Oe(o.mode,0),m=Oe(s.mode,0),_=t-e,y=In(_),v=Ft($t(e),
$t(t)),M=In(v),R=$t(M-y);(_<1e-24||R>10)&&(_=0,(e==0||t==0)&&(_=1e-24,h==2&&f!=qe&&(r=0),m==2&&p!=-qe&&(a=0)));let k=_||v||1e3,P=In(k),O=us(10,Kt(P)),G=k*(_==0?e==0?.1:1:r),A=De(Cf(e-G,O/10),24),oe=e>=
f&&(h==1||h==3&&A<=f||h==2&&A>=f)?f:qe,Y=Ft(i,A<oe&&e>=oe?oe:gn(oe,A)),re=k*(_==0?t==0?.1:1:a),Q=De(el(t+re,O/10),24),N=t<=p&&(m==1||m==3&&Q>=p||m==2&&Q<=p)?p:-qe,ie=gn(c,Q>N&&t<=N?N:Ft(N,Q));return Y==
ie&&Y==0&&(ie=100),[Y,ie]}var o$=new Intl.NumberFormat(ps?Yh.language:"en-US"),Ja=e=>o$.format(e),Yt=Math,Jr=Yt.PI,$t=Yt.abs,Kt=Yt.floor,ht=Yt.round,an=Yt.ceil,gn=Yt.min,Ft=Yt.max,us=Yt.pow,Yu=Yt.sign,
In=Yt.log10,Tf=Yt.log2,s$=(e,t=1)=>Yt.sinh(e)*t,Pa=(e,t=1)=>Yt.asinh(e/t),qe=1/0;function Zu(e){return(In((e^e>>31)-(e>>31))|0)+1}function qa(e,t,n){return gn(Ft(e,t),n)}function Mf(e){return typeof e==
"function"}function ge(e){return Mf(e)?e:()=>e}var r$=()=>{},Of=e=>e,Pf=(e,t)=>t,l$=e=>null,Xu=e=>!0,ef=(e,t)=>e==t,a$=/\.\d*?(?=9{6,}|0{6,})/gm,Ro=e=>{if(Nf(e)||ro.has(e))return e;let t=`${e}`,n=t.match(
a$);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[s,r]=t.split("e");return+`${Ro(s)}e${r}`}return De(e,o)};function Po(e,t){return Ro(De(Ro(e/t))*t)}function el(e,t){return Ro(an(
Ro(e/t))*t)}function Cf(e,t){return Ro(Kt(Ro(e/t))*t)}function De(e,t=0){if(Nf(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return ht(o)/n}var ro=new Map;function Ef(e){return((""+e).split(".")[1]||
"").length}function tr(e,t,n,o){let s=[],r=o.map(Ef);for(let a=t;a<n;a++){let i=$t(a),c=De(us(e,a),i);for(let f=0;f<o.length;f++){let p=e==10?+`${o[f]}e${a}`:o[f]*c,h=(a>=0?0:i)+(a>=r[f]?0:r[f]),m=e==
10?p:De(p,h);s.push(m),ro.set(m,h)}}return s}var er={},Qa=[],fs=[null,null],so=Array.isArray,Nf=Number.isInteger,i$=e=>e===void 0;function tf(e){return typeof e=="string"}function tl(e){let t=!1;if(e!=
null){let n=e.constructor;t=n==null||n==Object}return t}function c$(e){return e!=null&&typeof e=="object"}var u$=Object.getPrototypeOf(Uint8Array),Rf="__proto__";function ds(e,t=tl){let n;if(so(e)){let o=e.
find(s=>s!=null);if(so(o)||t(o)){n=Array(e.length);for(let s=0;s<e.length;s++)n[s]=ds(e[s],t)}else n=e.slice()}else if(e instanceof u$)n=e.slice();else if(t(e)){n={};for(let o in e)o!=Rf&&(n[o]=ds(e[o],
t))}else n=e;return n}function ut(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n];for(let s in o)s!=Rf&&(tl(e[s])?ut(e[s],ds(o[s])):e[s]=ds(o[s]))}return e}var f$=0,d$=1,m$=2;function p$(e,t,n){
for(let o=0,s,r=-1;o<t.length;o++){let a=t[o];if(a>r){for(s=a-1;s>=0&&e[s]==null;)e[s--]=null;for(s=a+1;s<n&&e[s]==null;)e[r=s++]=null}}}function h$(e,t){if(b$(e)){let a=e[0].slice();for(let i=1;i<e.length;i++)
a.push(...e[i].slice(1));return _$(a[0])||(a=g$(a)),a}let n=new Set;for(let a=0;a<e.length;a++){let c=e[a][0],f=c.length;for(let p=0;p<f;p++)n.add(c[p])}let o=[Array.from(n).sort((a,i)=>a-i)],s=o[0].length,
r=new Map;for(let a=0;a<s;a++)r.set(o[0][a],a);for(let a=0;a<e.length;a++){let i=e[a],c=i[0];for(let f=1;f<i.length;f++){let p=i[f],h=Array(s).fill(void 0),m=t?t[a][f]:d$,_=[];for(let y=0;y<p.length;y++){
let v=p[y],M=r.get(c[y]);v===null?m!=f$&&(h[M]=v,m==m$&&_.push(M)):h[M]=v}p$(h,_,s),o.push(h)}}return o}var $$=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function g$(e){let t=e[0],
n=t.length,o=Array(n);for(let r=0;r<o.length;r++)o[r]=r;o.sort((r,a)=>t[r]-t[a]);let s=[];for(let r=0;r<e.length;r++){let a=e[r],i=Array(n);for(let c=0;c<n;c++)i[c]=a[o[c]];s.push(i)}return s}function b$(e){
let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let s=e[o][0];if(s.length!=n)return!1;if(s!=t){for(let r=0;r<n;r++)if(s[r]!=t[r])return!1}}return!0}function _$(e,t=100){let n=e.length;if(n<=1)return!0;
let o=0,s=n-1;for(;o<=s&&e[o]==null;)o++;for(;s>=o&&e[s]==null;)s--;if(s<=o)return!0;let r=Ft(1,Kt((s-o+1)/t));for(let a=e[o],i=o+r;i<=s;i+=r){let c=e[i];if(c!=null){if(c<=a)return!1;a=c}}return!0}var Af=[
"January","February","March","April","May","June","July","August","September","October","November","December"],Lf=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function Ff(e){
return e.slice(0,3)}var w$=Lf.map(Ff),y$=Af.map(Ff),v$={MMMM:Af,MMM:y$,WWWW:Lf,WWW:w$};function Qs(e){return(e<10?"0":"")+e}function k$(e){return(e<10?"00":e<100?"0":"")+e}var x$={YYYY:e=>e.getFullYear(),
YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>Qs(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>Qs(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.
getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>Qs(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.
getHours()>=12?"p":"a",mm:e=>Qs(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>Qs(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>k$(e.getMilliseconds())};function Ka(e,t){t=t||v$;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
s;for(;s=o.exec(e);)n.push(s[0][0]=="{"?x$[s[1]]:s[0]);return r=>{let a="";for(let i=0;i<n.length;i++)a+=typeof n[i]=="string"?n[i]:n[i](r,t);return a}}var S$=new Intl.DateTimeFormat().resolvedOptions().
timeZone;function T$(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==S$?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),
n}var qf=e=>e%1==0,Yr=[1,2,2.5,5],M$=tr(10,-32,0,Yr),Df=tr(10,0,32,Yr),O$=Df.filter(qf),Co=M$.concat(Df),Ya=`
`,If="{YYYY}",nf=Ya+If,jf="{M}/{D}",Zs=Ya+jf,Ur=Zs+"/{YY}",Wf="{aa}",P$="{h}:{mm}",is=P$+Wf,of=Ya+is,sf=":{ss}",Ae=null;function Bf(e){let t=e*1e3,n=t*60,o=n*60,s=o*24,r=s*30,a=s*365,c=(e==1?tr(10,0,3,
Yr).filter(qf):tr(10,-3,0,Yr)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,s,s*2,s*3,s*4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,r,r*2,r*3,r*4,r*6,a,a*2,a*5,a*10,a*25,a*50,a*100]),
f=[[a,If,Ae,Ae,Ae,Ae,Ae,Ae,1],[s*28,"{MMM}",nf,Ae,Ae,Ae,Ae,Ae,1],[s,jf,nf,Ae,Ae,Ae,Ae,Ae,1],[o,"{h}"+Wf,Ur,Ae,Zs,Ae,Ae,Ae,1],[n,is,Ur,Ae,Zs,Ae,Ae,Ae,1],[t,sf,Ur+" "+is,Ae,Zs+" "+is,Ae,of,Ae,1],[e,sf+"\
.{fff}",Ur+" "+is,Ae,Zs+" "+is,Ae,of,Ae,1]];function p(h){return(m,_,y,v,M,R)=>{let k=[],P=M>=a,O=M>=r&&M<a,G=h(y),A=De(G*e,3),oe=Ca(G.getFullYear(),P?0:G.getMonth(),O||P?1:G.getDate()),Y=De(oe*e,3);if(O||
P){let re=O?M/r:0,Q=P?M/a:0,N=A==Y?A:De(Ca(oe.getFullYear()+Q,oe.getMonth()+re,1)*e,3),ie=new Date(ht(N/e)),B=ie.getFullYear(),ee=ie.getMonth();for(let K=0;N<=v;K++){let be=Ca(B+Q*K,ee+re*K,1),J=be-h(
De(be*e,3));N=De((+be+J)*e,3),N<=v&&k.push(N)}}else{let re=M>=s?s:M,Q=Kt(y)-Kt(A),N=Y+Q+el(A-Y,re);k.push(N);let ie=h(N),B=ie.getHours()+ie.getMinutes()/n+ie.getSeconds()/o,ee=M/o,K=m.axes[_]._space,be=R/
K;for(;N=De(N+M,e==1?0:3),!(N>v);)if(ee>1){let J=Kt(De(B+ee,6))%24,ve=h(N).getHours()-J;ve>1&&(ve=-1),N-=ve*o,B=(B+ee)%24;let Le=k[k.length-1];De((N-Le)/M,3)*be>=.7&&k.push(N)}else k.push(N)}return k}}
return[c,f,p]}var[C$,E$,N$]=Bf(1),[R$,A$,L$]=Bf(.001);tr(2,-53,53,[1]);function rf(e,t){return e.map(n=>n.map((o,s)=>s==0||s==8||o==null?o:t(s==1||n[8]==0?o:n[1]+o)))}function lf(e,t){return(n,o,s,r,a)=>{
let i=t.find(y=>a>=y[0])||t[t.length-1],c,f,p,h,m,_;return o.map(y=>{let v=e(y),M=v.getFullYear(),R=v.getMonth(),k=v.getDate(),P=v.getHours(),O=v.getMinutes(),G=v.getSeconds(),A=M!=c&&i[2]||R!=f&&i[3]||
k!=p&&i[4]||P!=h&&i[5]||O!=m&&i[6]||G!=_&&i[7]||i[1];return c=M,f=R,p=k,h=P,m=O,_=G,A(v)})}}function F$(e,t){let n=Ka(t);return(o,s,r,a,i)=>s.map(c=>n(e(c)))}function Ca(e,t,n){return new Date(e,t,n)}
function af(e,t){return t(e)}var q$="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function cf(e,t){return(n,o,s,r)=>r==null?za:t(e(o))}function D$(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?
n.points.stroke(e,t):null}function I$(e,t){return e.series[t].fill(e,t)}var j$={show:!0,live:!0,isolate:!1,mount:r$,markers:{show:!0,width:2,stroke:D$,fill:I$,dash:"solid"},idx:null,idxs:null,values:[]};
function W$(e,t){let n=e.cursor.points,o=ln(),s=n.size(e,t);Ge(o,Ks,s),Ge(o,Ys,s);let r=s/-2;Ge(o,"marginLeft",r),Ge(o,"marginTop",r);let a=n.width(e,t,s);return a&&Ge(o,"borderWidth",a),o}function B$(e,t){
let n=e.series[t].points;return n._fill||n._stroke}function H$(e,t){let n=e.series[t].points;return n._stroke||n._fill}function z$(e,t){return e.series[t].points.size}var Ea=[0,0];function V$(e,t,n){return Ea[0]=
t,Ea[1]=n,Ea}function Gr(e,t,n,o=!0){return s=>{s.button==0&&(!o||s.target==t)&&n(s)}}function Na(e,t,n,o=!0){return s=>{(!o||s.target==t)&&n(s)}}var U$={show:!0,x:!0,y:!0,lock:!1,move:V$,points:{one:!1,
show:W$,size:z$,width:0,stroke:H$,fill:B$},bind:{mousedown:Gr,mouseup:Gr,click:Gr,dblclick:Gr,mousemove:Na,mouseleave:Na,mouseenter:Na},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),
t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,s)=>o-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Hf={show:!0,
stroke:"rgba(0,0,0,0.07)",width:2},Za=ut({},Hf,{filter:Pf}),zf=ut({},Za,{size:10}),Vf=ut({},Hf,{show:!1}),Xa='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", s\
ans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Uf="bold "+Xa,Gf=1.5,uf={show:!0,scale:"x",stroke:Ha,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Uf,
side:2,grid:Za,ticks:zf,border:Vf,font:Xa,lineGap:Gf,rotate:0},G$="Value",J$="Time",ff={show:!0,scale:"x",auto:!1,sorted:1,min:qe,max:-qe,idxs:[]};function Q$(e,t,n,o,s){return t.map(r=>r==null?"":Ja(
r))}function K$(e,t,n,o,s,r,a){let i=[],c=ro.get(s)||0;n=a?n:De(el(n,s),c);for(let f=n;f<=o;f=De(f+s,c))i.push(Object.is(f,-0)?0:f);return i}function Da(e,t,n,o,s,r,a){let i=[],c=e.scales[e.axes[t].scale].
log,f=c==10?In:Tf,p=Kt(f(n));s=us(c,p),c==10&&(s=Co[$n(s,Co)]);let h=n,m=s*c;c==10&&(m=Co[$n(m,Co)]);do i.push(h),h=h+s,c==10&&!ro.has(h)&&(h=De(h,ro.get(s))),h>=m&&(s=h,m=s*c,c==10&&(m=Co[$n(m,Co)]));while(h<=
o);return i}function Y$(e,t,n,o,s,r,a){let c=e.scales[e.axes[t].scale].asinh,f=o>c?Da(e,t,Ft(c,n),o,s):[c],p=o>=0&&n<=0?[0]:[];return(n<-c?Da(e,t,Ft(c,-o),-n,s):[c]).reverse().map(m=>-m).concat(p,f)}var Jf=/./,
Z$=/[12357]/,X$=/[125]/,df=/1/,Ia=(e,t,n,o)=>e.map((s,r)=>t==4&&s==0||r%o==0&&n.test(s.toExponential()[s<0?1:0])?s:null);function eg(e,t,n,o,s){let r=e.axes[n],a=r.scale,i=e.scales[a],c=e.valToPos,f=r.
_space,p=c(10,a),h=c(9,a)-p>=f?Jf:c(7,a)-p>=f?Z$:c(5,a)-p>=f?X$:df;if(h==df){let m=$t(c(1,a)-p);if(m<f)return Ia(t.slice().reverse(),i.distr,h,an(f/m)).reverse()}return Ia(t,i.distr,h,1)}function tg(e,t,n,o,s){
let r=e.axes[n],a=r.scale,i=r._space,c=e.valToPos,f=$t(c(1,a)-c(2,a));return f<i?Ia(t.slice().reverse(),3,Jf,an(i/f)).reverse():t}function ng(e,t,n,o){return o==null?za:t==null?"":Ja(t)}var mf={show:!0,
scale:"y",stroke:Ha,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Uf,side:3,grid:Za,ticks:zf,border:Vf,font:Xa,lineGap:Gf,rotate:0};function og(e,t){let n=3+(e||1)*2;return De(n*t,
3)}function sg(e,t){let{scale:n,idxs:o}=e.series[0],s=e._data[0],r=e.valToPos(s[o[0]],n,!0),a=e.valToPos(s[o[1]],n,!0),i=$t(a-r),c=e.series[t],f=i/(c.points.space*Ce);return o[1]-o[0]<=f}var pf={scale:null,
auto:!0,sorted:0,min:qe,max:-qe},Qf=(e,t,n,o,s)=>s,hf={show:!0,auto:!0,sorted:0,gaps:Qf,alpha:1,facets:[ut({},pf,{scale:"x"}),ut({},pf,{scale:"y"})]},$f={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:Qf,alpha:1,points:{show:sg,filter:null},values:null,min:qe,max:-qe,idxs:[],path:null,clip:null};function rg(e,t,n,o,s){return n/10}var Kf={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,
dir:1,ori:0},lg=ut({},Kf,{time:!1,ori:1}),gf={};function Yf(e,t){let n=gf[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},unsub(o){n.plots=n.plots.filter(s=>s!=o)},pub(o,s,r,a,i,c,f){for(let p=0;p<
n.plots.length;p++)n.plots[p]!=s&&n.plots[p].pub(o,s,r,a,i,c,f)}},e!=null&&(gf[e]=n)),n}var ms=1,ja=2;function Ao(e,t,n){let o=e.mode,s=e.series[t],r=o==2?e._data[t]:e._data,a=e.scales,i=e.bbox,c=r[0],
f=o==2?r[1]:r[t],p=o==2?a[s.facets[0].scale]:a[e.series[0].scale],h=o==2?a[s.facets[1].scale]:a[s.scale],m=i.left,_=i.top,y=i.width,v=i.height,M=e.valToPosH,R=e.valToPosV;return p.ori==0?n(s,c,f,p,h,M,
R,m,_,y,v,ol,hs,rl,Xf,td):n(s,c,f,p,h,R,M,_,m,v,y,sl,$s,ni,ed,nd)}function ei(e,t){let n=0,o=0,s=Oe(e.bands,Qa);for(let r=0;r<s.length;r++){let a=s[r];a.series[0]==t?n=a.dir:a.series[1]==t&&(a.dir==1?
o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function ag(e,t,n,o,s){let r=e.mode,a=e.series[t],i=r==2?a.facets[1].scale:a.scale,c=e.scales[i];return s==-1?c.min:s==1?c.max:c.distr==3?c.dir==1?c.min:c.
max:0}function jn(e,t,n,o,s,r){return Ao(e,t,(a,i,c,f,p,h,m,_,y,v,M)=>{let R=a.pxRound,k=f.dir*(f.ori==0?1:-1),P=f.ori==0?hs:$s,O,G;k==1?(O=n,G=o):(O=o,G=n);let A=R(h(i[O],f,v,_)),oe=R(m(c[O],p,M,y)),
Y=R(h(i[G],f,v,_)),re=R(m(r==1?p.max:p.min,p,M,y)),Q=new Path2D(s);return P(Q,Y,re),P(Q,A,re),P(Q,A,oe),Q})}function nl(e,t,n,o,s,r){let a=null;if(e.length>0){a=new Path2D;let i=t==0?rl:ni,c=n;for(let h=0;h<
e.length;h++){let m=e[h];if(m[1]>m[0]){let _=m[0]-c;_>0&&i(a,c,o,_,o+r),c=m[1]}}let f=n+s-c,p=10;f>0&&i(a,c,o-p/2,f,o+r+p)}return a}function ig(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}
function ti(e,t,n,o,s,r,a){let i=[],c=e.length;for(let f=s==1?n:o;f>=n&&f<=o;f+=s)if(t[f]===null){let h=f,m=f;if(s==1)for(;++f<=o&&t[f]===null;)m=f;else for(;--f>=n&&t[f]===null;)m=f;let _=r(e[h]),y=m==
h?_:r(e[m]),v=h-s;_=a<=0&&v>=0&&v<c?r(e[v]):_;let R=m+s;y=a>=0&&R>=0&&R<c?r(e[R]):y,y>=_&&i.push([_,y])}return i}function bf(e){return e==0?Of:e==1?ht:t=>Po(t,e)}function Zf(e){let t=e==0?ol:sl,n=e==0?
(s,r,a,i,c,f)=>{s.arcTo(r,a,i,c,f)}:(s,r,a,i,c,f)=>{s.arcTo(a,r,c,i,f)},o=e==0?(s,r,a,i,c)=>{s.rect(r,a,i,c)}:(s,r,a,i,c)=>{s.rect(a,r,c,i)};return(s,r,a,i,c,f=0,p=0)=>{f==0&&p==0?o(s,r,a,i,c):(f=gn(f,
i/2,c/2),p=gn(p,i/2,c/2),t(s,r+f,a),n(s,r+i,a,r+i,a+c,f),n(s,r+i,a+c,r,a+c,p),n(s,r,a+c,r,a,p),n(s,r,a,r+i,a,f),s.closePath())}}var ol=(e,t,n)=>{e.moveTo(t,n)},sl=(e,t,n)=>{e.moveTo(n,t)},hs=(e,t,n)=>{
e.lineTo(t,n)},$s=(e,t,n)=>{e.lineTo(n,t)},rl=Zf(0),ni=Zf(1),Xf=(e,t,n,o,s,r)=>{e.arc(t,n,o,s,r)},ed=(e,t,n,o,s,r)=>{e.arc(n,t,o,s,r)},td=(e,t,n,o,s,r,a)=>{e.bezierCurveTo(t,n,o,s,r,a)},nd=(e,t,n,o,s,r,a)=>{
e.bezierCurveTo(n,t,s,o,a,r)};function od(e){return(t,n,o,s,r)=>Ao(t,n,(a,i,c,f,p,h,m,_,y,v,M)=>{let{pxRound:R,points:k}=a,P,O;f.ori==0?(P=ol,O=Xf):(P=sl,O=ed);let G=De(k.width*Ce,3),A=(k.size-k.width)/
2*Ce,oe=De(A*2,3),Y=new Path2D,re=new Path2D,{left:Q,top:N,width:ie,height:B}=t.bbox;rl(re,Q-oe,N-oe,ie+oe*2,B+oe*2);let ee=K=>{if(c[K]!=null){let be=R(h(i[K],f,v,_)),J=R(m(c[K],p,M,y));P(Y,be+A,J),O(
Y,be,J,A,0,Jr*2)}};if(r)r.forEach(ee);else for(let K=o;K<=s;K++)ee(K);return{stroke:G>0?Y:null,fill:Y,clip:re,flags:ms|ja}})}function sd(e){return(t,n,o,s,r,a)=>{o!=s&&(r!=o&&a!=o&&e(t,n,o),r!=s&&a!=s&&
e(t,n,s),e(t,n,a))}}var cg=sd(hs),ug=sd($s);function rd(e){let t=Oe(e?.alignGaps,0);return(n,o,s,r)=>Ao(n,o,(a,i,c,f,p,h,m,_,y,v,M)=>{[s,r]=Zr(c,s,r);let R=a.pxRound,k=B=>R(h(B,f,v,_)),P=B=>R(m(B,p,M,
y)),O,G;f.ori==0?(O=hs,G=cg):(O=$s,G=ug);let A=f.dir*(f.ori==0?1:-1),oe={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:ms},Y=oe.stroke,re=!1;if(r-s>=v*4){let B=H=>n.posToVal(H,f.key,
!0),ee=null,K=null,be,J,qt,Je=k(i[A==1?s:r]),ve=k(i[s]),Le=k(i[r]),ue=B(A==1?ve+1:Le-1);for(let H=A==1?s:r;H>=s&&H<=r;H+=A){let ft=i[H],Qe=(A==1?ft<ue:ft>ue)?Je:k(ft),Ee=c[H];Qe==Je?Ee!=null?(J=Ee,ee==
null?(O(Y,Qe,P(J)),be=ee=K=J):J<ee?ee=J:J>K&&(K=J)):Ee===null&&(re=!0):(ee!=null&&G(Y,Je,P(ee),P(K),P(be),P(J)),Ee!=null?(J=Ee,O(Y,Qe,P(J)),ee=K=be=J):(ee=K=null,Ee===null&&(re=!0)),Je=Qe,ue=B(Je+A))}
ee!=null&&ee!=K&&qt!=Je&&G(Y,Je,P(ee),P(K),P(be),P(J))}else for(let B=A==1?s:r;B>=s&&B<=r;B+=A){let ee=c[B];ee===null?re=!0:ee!=null&&O(Y,k(i[B]),P(ee))}let[N,ie]=ei(n,o);if(a.fill!=null||N!=0){let B=oe.
fill=new Path2D(Y),ee=a.fillTo(n,o,a.min,a.max,N),K=P(ee),be=k(i[s]),J=k(i[r]);A==-1&&([J,be]=[be,J]),O(B,J,K),O(B,be,K)}if(!a.spanGaps){let B=[];re&&B.push(...ti(i,c,s,r,A,k,t)),oe.gaps=B=a.gaps(n,o,
s,r,B),oe.clip=nl(B,f.ori,_,y,v,M)}return ie!=0&&(oe.band=ie==2?[jn(n,o,s,r,Y,-1),jn(n,o,s,r,Y,1)]:jn(n,o,s,r,Y,ie)),oe})}function fg(e){let t=Oe(e.align,1),n=Oe(e.ascDesc,!1),o=Oe(e.alignGaps,0),s=Oe(
e.extend,!1);return(r,a,i,c)=>Ao(r,a,(f,p,h,m,_,y,v,M,R,k,P)=>{[i,c]=Zr(h,i,c);let O=f.pxRound,{left:G,width:A}=r.bbox,oe=ve=>O(y(ve,m,k,M)),Y=ve=>O(v(ve,_,P,R)),re=m.ori==0?hs:$s,Q={stroke:new Path2D,
fill:null,clip:null,band:null,gaps:null,flags:ms},N=Q.stroke,ie=m.dir*(m.ori==0?1:-1),B=Y(h[ie==1?i:c]),ee=oe(p[ie==1?i:c]),K=ee,be=ee;s&&t==-1&&(be=G,re(N,be,B)),re(N,ee,B);for(let ve=ie==1?i:c;ve>=i&&
ve<=c;ve+=ie){let Le=h[ve];if(Le==null)continue;let ue=oe(p[ve]),H=Y(Le);t==1?re(N,ue,B):re(N,K,H),re(N,ue,H),B=H,K=ue}let J=K;s&&t==1&&(J=G+A,re(N,J,B));let[qt,Je]=ei(r,a);if(f.fill!=null||qt!=0){let ve=Q.
fill=new Path2D(N),Le=f.fillTo(r,a,f.min,f.max,qt),ue=Y(Le);re(ve,J,ue),re(ve,be,ue)}if(!f.spanGaps){let ve=[];ve.push(...ti(p,h,i,c,ie,oe,o));let Le=f.width*Ce/2,ue=n||t==1?Le:-Le,H=n||t==-1?-Le:Le;ve.
forEach(ft=>{ft[0]+=ue,ft[1]+=H}),Q.gaps=ve=f.gaps(r,a,i,c,ve),Q.clip=nl(ve,m.ori,M,R,k,P)}return Je!=0&&(Q.band=Je==2?[jn(r,a,i,c,N,-1),jn(r,a,i,c,N,1)]:jn(r,a,i,c,N,Je)),Q})}function _f(e,t,n,o,s,r,a=qe){
if(e.length>1){let i=null;for(let c=0,f=1/0;c<e.length;c++)if(t[c]!==void 0){if(i!=null){let p=$t(e[c]-e[i]);p<f&&(f=p,a=$t(n(e[c],o,s,r)-n(e[i],o,s,r)))}i=c}}return a}function dg(e){e=e||er;let t=Oe(
e.size,[.6,qe,1]),n=e.align||0,o=e.gap||0,s=e.radius;s=s==null?[0,0]:typeof s=="number"?[s,0]:s;let r=ge(s),a=1-t[0],i=Oe(t[1],qe),c=Oe(t[2],1),f=Oe(e.disp,er),p=Oe(e.each,_=>{}),{fill:h,stroke:m}=f;return(_,y,v,M)=>Ao(
_,y,(R,k,P,O,G,A,oe,Y,re,Q,N)=>{let ie=R.pxRound,B=n,ee=o*Ce,K=i*Ce,be=c*Ce,J,qt;O.ori==0?[J,qt]=r(_,y):[qt,J]=r(_,y);let Je=O.dir*(O.ori==0?1:-1),ve=O.ori==0?rl:ni,Le=O.ori==0?p:(D,Ie,dt,Io,io,_n,co)=>{
p(D,Ie,dt,io,Io,co,_n)},ue=Oe(_.bands,Qa).find(D=>D.series[0]==y),H=ue!=null?ue.dir:0,ft=R.fillTo(_,y,R.min,R.max,H),Ct=ie(oe(ft,G,N,re)),Qe,Ee,cn,Bt=Q,Xe=ie(R.width*Ce),bn=!1,On=null,Zt=null,zn=null,
Fo=null;h!=null&&(Xe==0||m!=null)&&(bn=!0,On=h.values(_,y,v,M),Zt=new Map,new Set(On).forEach(D=>{D!=null&&Zt.set(D,new Path2D)}),Xe>0&&(zn=m.values(_,y,v,M),Fo=new Map,new Set(zn).forEach(D=>{D!=null&&
Fo.set(D,new Path2D)})));let{x0:qo,size:ks}=f;if(qo!=null&&ks!=null){B=1,k=qo.values(_,y,v,M),qo.unit==2&&(k=k.map(dt=>_.posToVal(Y+dt*Q,O.key,!0)));let D=ks.values(_,y,v,M);ks.unit==2?Ee=D[0]*Q:Ee=A(
D[0],O,Q,Y)-A(0,O,Q,Y),Bt=_f(k,P,A,O,Q,Y,Bt),cn=Bt-Ee+ee}else Bt=_f(k,P,A,O,Q,Y,Bt),cn=Bt*a+ee,Ee=Bt-cn;cn<1&&(cn=0),Xe>=Ee/2&&(Xe=0),cn<5&&(ie=Of);let nr=cn>0,lo=Bt-cn-(nr?Xe:0);Ee=ie(qa(lo,be,K)),Qe=
(B==0?Ee/2:B==Je?0:Ee)-B*Je*((B==0?ee/2:0)+(nr?Xe/2:0));let Et={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},Do=bn?null:new Path2D,Pn=null;if(ue!=null)Pn=_.data[ue.series[1]];else{let{
y0:D,y1:Ie}=f;D!=null&&Ie!=null&&(P=Ie.values(_,y,v,M),Pn=D.values(_,y,v,M))}let ao=J*Ee,le=qt*Ee;for(let D=Je==1?v:M;D>=v&&D<=M;D+=Je){let Ie=P[D];if(Ie==null)continue;if(Pn!=null){let Dt=Pn[D]??0;if(Ie-
Dt==0)continue;Ct=oe(Dt,G,N,re)}let dt=O.distr!=2||f!=null?k[D]:D,Io=A(dt,O,Q,Y),io=oe(Oe(Ie,ft),G,N,re),_n=ie(Io-Qe),co=ie(Ft(io,Ct)),Ht=ie(gn(io,Ct)),Xt=co-Ht;if(Ie!=null){let Dt=Ie<0?le:ao,un=Ie<0?
ao:le;bn?(Xe>0&&zn[D]!=null&&ve(Fo.get(zn[D]),_n,Ht+Kt(Xe/2),Ee,Ft(0,Xt-Xe),Dt,un),On[D]!=null&&ve(Zt.get(On[D]),_n,Ht+Kt(Xe/2),Ee,Ft(0,Xt-Xe),Dt,un)):ve(Do,_n,Ht+Kt(Xe/2),Ee,Ft(0,Xt-Xe),Dt,un),Le(_,y,
D,_n-Xe/2,Ht,Ee+Xe,Xt)}}return Xe>0?Et.stroke=bn?Fo:Do:bn||(Et._fill=R.width==0?R._fill:R._stroke??R._fill,Et.width=0),Et.fill=bn?Zt:Do,Et})}function mg(e,t){let n=Oe(t?.alignGaps,0);return(o,s,r,a)=>Ao(
o,s,(i,c,f,p,h,m,_,y,v,M,R)=>{[r,a]=Zr(f,r,a);let k=i.pxRound,P=J=>k(m(J,p,M,y)),O=J=>k(_(J,h,R,v)),G,A,oe;p.ori==0?(G=ol,oe=hs,A=td):(G=sl,oe=$s,A=nd);let Y=p.dir*(p.ori==0?1:-1),re=P(c[Y==1?r:a]),Q=re,
N=[],ie=[];for(let J=Y==1?r:a;J>=r&&J<=a;J+=Y)if(f[J]!=null){let Je=c[J],ve=P(Je);N.push(Q=ve),ie.push(O(f[J]))}let B={stroke:e(N,ie,G,oe,A,k),fill:null,clip:null,band:null,gaps:null,flags:ms},ee=B.stroke,
[K,be]=ei(o,s);if(i.fill!=null||K!=0){let J=B.fill=new Path2D(ee),qt=i.fillTo(o,s,i.min,i.max,K),Je=O(qt);oe(J,Q,Je),oe(J,re,Je)}if(!i.spanGaps){let J=[];J.push(...ti(c,f,r,a,Y,P,n)),B.gaps=J=i.gaps(o,
s,r,a,J),B.clip=nl(J,p.ori,y,v,M,R)}return be!=0&&(B.band=be==2?[jn(o,s,r,a,ee,-1),jn(o,s,r,a,ee,1)]:jn(o,s,r,a,ee,be)),B})}function pg(e){return mg(hg,e)}function hg(e,t,n,o,s,r){let a=e.length;if(a<
2)return null;let i=new Path2D;if(n(i,e[0],t[0]),a==2)o(i,e[1],t[1]);else{let c=Array(a),f=Array(a-1),p=Array(a-1),h=Array(a-1);for(let m=0;m<a-1;m++)p[m]=t[m+1]-t[m],h[m]=e[m+1]-e[m],f[m]=p[m]/h[m];c[0]=
f[0];for(let m=1;m<a-1;m++)f[m]===0||f[m-1]===0||f[m-1]>0!=f[m]>0?c[m]=0:(c[m]=3*(h[m-1]+h[m])/((2*h[m]+h[m-1])/f[m-1]+(h[m]+2*h[m-1])/f[m]),isFinite(c[m])||(c[m]=0));c[a-1]=f[a-2];for(let m=0;m<a-1;m++)
s(i,e[m]+h[m]/3,t[m]+c[m]*h[m]/3,e[m+1]-h[m]/3,t[m+1]-c[m+1]*h[m]/3,e[m+1],t[m+1])}return i}var Wa=new Set;function wf(){for(let e of Wa)e.syncRect(!0)}ps&&(No(Qh,cs,wf),No(Kh,cs,wf,!0),No(Qr,cs,()=>{
xt.pxRatio=Ce}));var $g=rd(),gg=od();function yf(e,t,n,o){return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((r,a)=>Ba(r,a,t,n))}function bg(e,t){return e.map((n,o)=>o==0?{}:ut({},
t,n))}function Ba(e,t,n,o){return ut({},t==0?n:o,e)}function ld(e,t,n){return t==null?fs:[t,n]}var _g=ld;function wg(e,t,n){return t==null?fs:Kr(t,n,Ga,!0)}function ad(e,t,n,o){return t==null?fs:Xr(t,
n,e.scales[o].log,!1)}var yg=ad;function id(e,t,n,o){return t==null?fs:Ua(t,n,e.scales[o].log,!1)}var vg=id;function kg(e,t,n,o,s){let r=Ft(Zu(e),Zu(t)),a=t-e,i=$n(s/o*a,n);do{let c=n[i],f=o*c/a;if(f>=
s&&r+(c<5?ro.get(c):0)<=17)return[c,f]}while(++i<n.length);return[0,0]}function vf(e){let t,n;return e=e.replace(/(\d+)px/,(o,s)=>(t=ht((n=+s)*Ce))+"px"),[e,t,n]}function xg(e){e.show&&[e.font,e.labelFont].
forEach(t=>{let n=De(t[2]*Ce,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),t[1]=n})}function xt(e,t,n){let o={mode:Oe(e.mode,1)},s=o.mode;function r(u,d,$,g){let b=d.valToPct(u);return g+$*(d.dir==-1?1-b:b)}
function a(u,d,$,g){let b=d.valToPct(u);return g+$*(d.dir==-1?b:1-b)}function i(u,d,$,g){return d.ori==0?r(u,d,$,g):a(u,d,$,g)}o.valToPosH=r,o.valToPosV=a;let c=!1;o.status=0;let f=o.root=ln(Eh);if(e.
id!=null&&(f.id=e.id),Qt(f,e.class),e.title){let u=ln(Ah,f);u.textContent=e.title}let p=hn("canvas"),h=o.ctx=p.getContext("2d"),m=ln(Lh,f);No("click",m,u=>{u.target===y&&(Be!=Ko||Ke!=Yo)&&Tt.click(o,u)},
!0);let _=o.under=ln(Fh,m);m.appendChild(p);let y=o.over=ln(qh,m);e=ds(e);let v=+Oe(e.pxAlign,1),M=bf(v);(e.plugins||[]).forEach(u=>{u.opts&&(e=u.opts(o,e)||e)});let R=e.ms||.001,k=o.series=s==1?yf(e.
series||[],ff,$f,!1):bg(e.series||[null],hf),P=o.axes=yf(e.axes||[],uf,mf,!0),O=o.scales={},G=o.bands=e.bands||[];G.forEach(u=>{u.fill=ge(u.fill||null),u.dir=Oe(u.dir,-1)});let A=s==2?k[1].facets[0].scale:
k[0].scale,oe={axes:jm,series:Lm},Y=(e.drawOrder||["axes","series"]).map(u=>oe[u]);function re(u){let d=u.distr==3?$=>In($>0?$:u.clamp(o,$,u.min,u.max,u.key)):u.distr==4?$=>Pa($,u.asinh):u.distr==100?
$=>u.fwd($):$=>$;return $=>{let g=d($),{_min:b,_max:w}=u,x=w-b;return(g-b)/x}}function Q(u){let d=O[u];if(d==null){let $=(e.scales||er)[u]||er;if($.from!=null){Q($.from);let g=ut({},O[$.from],$,{key:u});
g.valToPct=re(g),O[u]=g}else{d=O[u]=ut({},u==A?Kf:lg,$),d.key=u;let g=d.time,b=d.range,w=so(b);if((u!=A||s==2&&!g)&&(w&&(b[0]==null||b[1]==null)&&(b={min:b[0]==null?Qu:{mode:1,hard:b[0],soft:b[0]},max:b[1]==
null?Qu:{mode:1,hard:b[1],soft:b[1]}},w=!1),!w&&tl(b))){let x=b;b=(S,E,L)=>E==null?fs:Kr(E,L,x)}d.range=ge(b||(g?_g:u==A?d.distr==3?yg:d.distr==4?vg:ld:d.distr==3?ad:d.distr==4?id:wg)),d.auto=ge(w?!1:
d.auto),d.clamp=ge(d.clamp||rg),d._min=d._max=null,d.valToPct=re(d)}}}Q("x"),Q("y"),s==1&&k.forEach(u=>{Q(u.scale)}),P.forEach(u=>{Q(u.scale)});for(let u in e.scales)Q(u);let N=O[A],ie=N.distr,B,ee;N.
ori==0?(Qt(f,Nh),B=r,ee=a):(Qt(f,Rh),B=a,ee=r);let K={};for(let u in O){let d=O[u];(d.min!=null||d.max!=null)&&(K[u]={min:d.min,max:d.max},d.min=d.max=null)}let be=e.tzDate||(u=>new Date(ht(u/R))),J=e.
fmtDate||Ka,qt=R==1?N$(be):L$(be),Je=lf(be,rf(R==1?E$:A$,J)),ve=cf(be,af(q$,J)),Le=[],ue=o.legend=ut({},j$,e.legend),H=o.cursor=ut({},U$,{drag:{y:s==2}},e.cursor),ft=ue.show,Ct=H.show,Qe=ue.markers;ue.
idxs=Le,Qe.width=ge(Qe.width),Qe.dash=ge(Qe.dash),Qe.stroke=ge(Qe.stroke),Qe.fill=ge(Qe.fill);let Ee,cn,Bt,Xe=[],bn=[],On,Zt=!1,zn={};if(ue.live){let u=k[1]?k[1].values:null;Zt=u!=null,On=Zt?u(o,1,0):
{_:0};for(let d in On)zn[d]=za}if(ft)if(Ee=hn("table",Hh,f),Bt=hn("tbody",null,Ee),ue.mount(o,Ee),Zt){cn=hn("thead",null,Ee,Bt);let u=hn("tr",null,cn);hn("th",null,u);for(var Fo in On)hn("th",Fu,u).textContent=
Fo}else Qt(Ee,Vh),ue.live&&Qt(Ee,zh);let qo={show:!0},ks={show:!1};function nr(u,d){if(d==0&&(Zt||!ue.live||s==2))return fs;let $=[],g=hn("tr",Uh,Bt,Bt.childNodes[d]);Qt(g,u.class),u.show||Qt(g,Eo);let b=hn(
"th",null,g);if(Qe.show){let S=ln(Gh,b);if(d>0){let E=Qe.width(o,d);E&&(S.style.border=E+"px "+Qe.dash(o,d)+" "+Qe.stroke(o,d)),S.style.background=Qe.fill(o,d)}}let w=ln(Fu,b);u.label instanceof HTMLElement?
w.appendChild(u.label):w.textContent=u.label,d>0&&(Qe.show||(w.style.color=u.width>0?Qe.stroke(o,d):Qe.fill(o,d)),Et("click",b,S=>{if(H._lock)return;fo(S);let E=k.indexOf(u);if((S.ctrlKey||S.metaKey)!=
ue.isolate){let L=k.some((F,I)=>I>0&&I!=E&&F.show);k.forEach((F,I)=>{I>0&&yn(I,L?I==E?qo:ks:qo,!0,ct.setSeries)})}else yn(E,{show:!u.show},!0,ct.setSeries)},!1),Wo&&Et(ju,b,S=>{H._lock||(fo(S),yn(k.indexOf(
u),Xo,!0,ct.setSeries))},!1));for(var x in On){let S=hn("td",Jh,g);S.textContent="--",$.push(S)}return[g,$]}let lo=new Map;function Et(u,d,$,g=!0){let b=lo.get(d)||{},w=H.bind[u](o,d,$,g);w&&(No(u,d,b[u]=
w),lo.set(d,b))}function Do(u,d,$){let g=lo.get(d)||{};for(let b in g)(u==null||b==u)&&(Fa(b,d,g[b]),delete g[b]);u==null&&lo.delete(d)}let Pn=0,ao=0,le=0,D=0,Ie=0,dt=0,Io=Ie,io=dt,_n=le,co=D,Ht=0,Xt=0,
Dt=0,un=0;o.bbox={};let fl=!1,or=!1,jo=!1,uo=!1,sr=!1,en=!1;function dl(u,d,$){($||u!=o.width||d!=o.height)&&mi(u,d),Uo(!1),jo=!0,or=!0,Go()}function mi(u,d){o.width=Pn=le=u,o.height=ao=D=d,Ie=dt=0,Om(),
Pm();let $=o.bbox;Ht=$.left=Po(Ie*Ce,.5),Xt=$.top=Po(dt*Ce,.5),Dt=$.width=Po(le*Ce,.5),un=$.height=Po(D*Ce,.5)}let Sm=3;function Tm(){let u=!1,d=0;for(;!u;){d++;let $=Dm(d),g=Im(d);u=d==Sm||$&&g,u||(mi(
o.width,o.height),or=!0)}}function Mm({width:u,height:d}){dl(u,d)}o.setSize=Mm;function Om(){let u=!1,d=!1,$=!1,g=!1;P.forEach((b,w)=>{if(b.show&&b._show){let{side:x,_size:S}=b,E=x%2,L=b.label!=null?b.
labelSize:0,F=S+L;F>0&&(E?(le-=F,x==3?(Ie+=F,g=!0):$=!0):(D-=F,x==0?(dt+=F,u=!0):d=!0))}}),mo[0]=u,mo[1]=$,mo[2]=d,mo[3]=g,le-=Vn[1]+Vn[3],Ie+=Vn[3],D-=Vn[2]+Vn[0],dt+=Vn[0]}function Pm(){let u=Ie+le,
d=dt+D,$=Ie,g=dt;function b(w,x){switch(w){case 1:return u+=x,u-x;case 2:return d+=x,d-x;case 3:return $-=x,$+x;case 0:return g-=x,g+x}}P.forEach((w,x)=>{if(w.show&&w._show){let S=w.side;w._pos=b(S,w.
_size),w.label!=null&&(w._lpos=b(S,w.labelSize))}})}if(H.dataIdx==null){let u=H.hover,d=u.skip=new Set(u.skip??[]);d.add(void 0);let $=u.prox=ge(u.prox),g=u.bias??=0;H.dataIdx=(b,w,x,S)=>{if(w==0)return x;
let E=x,L=$(b,w,x,S)??qe,F=L>=0&&L<qe,I=N.ori==0?le:D,te=H.left,Pe=t[0],ke=t[w];if(d.has(ke[x])){E=null;let he=null,Z=null,z;if(g==0||g==-1)for(z=x;he==null&&z-- >0;)d.has(ke[z])||(he=z);if(g==0||g==1)
for(z=x;Z==null&&z++<ke.length;)d.has(ke[z])||(Z=z);if(he!=null||Z!=null)if(F){let ze=he==null?-1/0:B(Pe[he],N,I,0),nt=Z==null?1/0:B(Pe[Z],N,I,0),vt=te-ze,Fe=nt-te;vt<=Fe?vt<=L&&(E=he):Fe<=L&&(E=Z)}else
E=Z==null?he:he==null?Z:x-he<=Z-x?he:Z}else F&&$t(te-B(Pe[x],N,I,0))>L&&(E=null);return E}}let fo=u=>{H.event=u};H.idxs=Le,H._lock=!1;let Mt=H.points;Mt.show=ge(Mt.show),Mt.size=ge(Mt.size),Mt.stroke=
ge(Mt.stroke),Mt.width=ge(Mt.width),Mt.fill=ge(Mt.fill);let wn=o.focus=ut({},e.focus||{alpha:.3},H.focus),Wo=wn.prox>=0,Bo=Wo&&Mt.one,tn=[],Ho=[],zo=[];function pi(u,d){let $=Mt.show(o,d);if($ instanceof
HTMLElement)return Qt($,Bh),Qt($,u.class),Tn($,-10,-10,le,D),y.insertBefore($,tn[d]),$}function hi(u,d){if(s==1||d>0){let $=s==1&&O[u.scale].time,g=u.value;u.value=$?tf(g)?cf(be,af(g,J)):g||ve:g||ng,u.
label=u.label||($?J$:G$)}if(Bo||d>0){u.width=u.width==null?1:u.width,u.paths=u.paths||$g||l$,u.fillTo=ge(u.fillTo||ag),u.pxAlign=+Oe(u.pxAlign,v),u.pxRound=bf(u.pxAlign),u.stroke=ge(u.stroke||null),u.
fill=ge(u.fill||null),u._stroke=u._fill=u._paths=u._focus=null;let $=og(Ft(1,u.width),1),g=u.points=ut({},{size:$,width:Ft(1,$*.2),stroke:u.stroke,space:$*2,paths:gg,_stroke:null,_fill:null},u.points);
g.show=ge(g.show),g.filter=ge(g.filter),g.fill=ge(g.fill),g.stroke=ge(g.stroke),g.paths=ge(g.paths),g.pxAlign=u.pxAlign}if(ft){let $=nr(u,d);Xe.splice(d,0,$[0]),bn.splice(d,0,$[1]),ue.values.push(null)}
if(Ct){Le.splice(d,0,null);let $=null;Bo?d==0&&($=pi(u,d)):d>0&&($=pi(u,d)),tn.splice(d,0,$),Ho.splice(d,0,0),zo.splice(d,0,0)}yt("addSeries",d)}function Cm(u,d){d=d??k.length,u=s==1?Ba(u,d,ff,$f):Ba(
u,d,{},hf),k.splice(d,0,u),hi(k[d],d)}o.addSeries=Cm;function Em(u){if(k.splice(u,1),ft){ue.values.splice(u,1),bn.splice(u,1);let d=Xe.splice(u,1)[0];Do(null,d.firstChild),d.remove()}Ct&&(Le.splice(u,
1),tn.splice(u,1)[0].remove(),Ho.splice(u,1),zo.splice(u,1)),yt("delSeries",u)}o.delSeries=Em;let mo=[!1,!1,!1,!1];function Nm(u,d){if(u._show=u.show,u.show){let $=u.side%2,g=O[u.scale];g==null&&(u.scale=
$?k[1].scale:A,g=O[u.scale]);let b=g.time;u.size=ge(u.size),u.space=ge(u.space),u.rotate=ge(u.rotate),so(u.incrs)&&u.incrs.forEach(x=>{!ro.has(x)&&ro.set(x,Ef(x))}),u.incrs=ge(u.incrs||(g.distr==2?O$:
b?R==1?C$:R$:Co)),u.splits=ge(u.splits||(b&&g.distr==1?qt:g.distr==3?Da:g.distr==4?Y$:K$)),u.stroke=ge(u.stroke),u.grid.stroke=ge(u.grid.stroke),u.ticks.stroke=ge(u.ticks.stroke),u.border.stroke=ge(u.
border.stroke);let w=u.values;u.values=so(w)&&!so(w[0])?ge(w):b?so(w)?lf(be,rf(w,J)):tf(w)?F$(be,w):w||Je:w||Q$,u.filter=ge(u.filter||(g.distr>=3&&g.log==10?eg:g.distr==3&&g.log==2?tg:Pf)),u.font=vf(u.
font),u.labelFont=vf(u.labelFont),u._size=u.size(o,null,d,0),u._space=u._rotate=u._incrs=u._found=u._splits=u._values=null,u._size>0&&(mo[d]=!0,u._el=ln(Dh,m))}}function xs(u,d,$,g){let[b,w,x,S]=$,E=d%
2,L=0;return E==0&&(S||w)&&(L=d==0&&!b||d==2&&!x?ht(uf.size/3):0),E==1&&(b||x)&&(L=d==1&&!w||d==3&&!S?ht(mf.size/2):0),L}let $i=o.padding=(e.padding||[xs,xs,xs,xs]).map(u=>ge(Oe(u,xs))),Vn=o._padding=
$i.map((u,d)=>u(o,d,mo,0)),St,gt=null,bt=null,rr=s==1?k[0].idxs:null,fn=null,Ss=!1;function gi(u,d){if(t=u??[],o.data=o._data=t,s==2){St=0;for(let $=1;$<k.length;$++)St+=t[$][0].length}else{t.length==
0&&(o.data=o._data=t=[[]]),fn=t[0],St=fn.length;let $=t;if(ie==2){$=t.slice();let g=$[0]=Array(St);for(let b=0;b<St;b++)g[b]=b}o._data=t=$}if(Uo(!0),yt("setData"),ie==2&&(jo=!0),d!==!1){let $=N;$.auto(
o,Ss)?ml():Gn(A,$.min,$.max),uo=uo||H.left>=0,en=!0,Go()}}o.setData=gi;function ml(){Ss=!0;let u,d;s==1&&(St>0?(gt=rr[0]=0,bt=rr[1]=St-1,u=t[0][gt],d=t[0][bt],ie==2?(u=gt,d=bt):u==d&&(ie==3?[u,d]=Xr(u,
u,N.log,!1):ie==4?[u,d]=Ua(u,u,N.log,!1):N.time?d=u+ht(86400/R):[u,d]=Kr(u,d,Ga,!0))):(gt=rr[0]=u=null,bt=rr[1]=d=null)),Gn(A,u,d)}let lr,Vo,pl,hl,$l,gl,bl,_l,wl,It;function bi(u,d,$,g,b,w){u??=Du,$??=
Qa,g??="butt",b??=Du,w??="round",u!=lr&&(h.strokeStyle=lr=u),b!=Vo&&(h.fillStyle=Vo=b),d!=pl&&(h.lineWidth=pl=d),w!=$l&&(h.lineJoin=$l=w),g!=gl&&(h.lineCap=gl=g),$!=hl&&h.setLineDash(hl=$)}function _i(u,d,$,g){
d!=Vo&&(h.fillStyle=Vo=d),u!=bl&&(h.font=bl=u),$!=_l&&(h.textAlign=_l=$),g!=wl&&(h.textBaseline=wl=g)}function yl(u,d,$,g,b=0){if(g.length>0&&u.auto(o,Ss)&&(d==null||d.min==null)){let w=Oe(gt,0),x=Oe(
bt,g.length-1),S=$.min==null?e$(g,w,x,b,u.distr==3):[$.min,$.max];u.min=gn(u.min,$.min=S[0]),u.max=Ft(u.max,$.max=S[1])}}let wi={min:null,max:null};function Rm(){for(let g in O){let b=O[g];K[g]==null&&
(b.min==null||K[A]!=null&&b.auto(o,Ss))&&(K[g]=wi)}for(let g in O){let b=O[g];K[g]==null&&b.from!=null&&K[b.from]!=null&&(K[g]=wi)}K[A]!=null&&Uo(!0);let u={};for(let g in K){let b=K[g];if(b!=null){let w=u[g]=
ds(O[g],c$);if(b.min!=null)ut(w,b);else if(g!=A||s==2)if(St==0&&w.from==null){let x=w.range(o,null,null,g);w.min=x[0],w.max=x[1]}else w.min=qe,w.max=-qe}}if(St>0){k.forEach((g,b)=>{if(s==1){let w=g.scale,
x=K[w];if(x==null)return;let S=u[w];if(b==0){let E=S.range(o,S.min,S.max,w);S.min=E[0],S.max=E[1],gt=$n(S.min,t[0]),bt=$n(S.max,t[0]),bt-gt>1&&(t[0][gt]<S.min&&gt++,t[0][bt]>S.max&&bt--),g.min=fn[gt],
g.max=fn[bt]}else g.show&&g.auto&&yl(S,x,g,t[b],g.sorted);g.idxs[0]=gt,g.idxs[1]=bt}else if(b>0&&g.show&&g.auto){let[w,x]=g.facets,S=w.scale,E=x.scale,[L,F]=t[b],I=u[S],te=u[E];I!=null&&yl(I,K[S],w,L,
w.sorted),te!=null&&yl(te,K[E],x,F,x.sorted),g.min=x.min,g.max=x.max}});for(let g in u){let b=u[g],w=K[g];if(b.from==null&&(w==null||w.min==null)){let x=b.range(o,b.min==qe?null:b.min,b.max==-qe?null:
b.max,g);b.min=x[0],b.max=x[1]}}}for(let g in u){let b=u[g];if(b.from!=null){let w=u[b.from];if(w.min==null)b.min=b.max=null;else{let x=b.range(o,w.min,w.max,g);b.min=x[0],b.max=x[1]}}}let d={},$=!1;for(let g in u){
let b=u[g],w=O[g];if(w.min!=b.min||w.max!=b.max){w.min=b.min,w.max=b.max;let x=w.distr;w._min=x==3?In(w.min):x==4?Pa(w.min,w.asinh):x==100?w.fwd(w.min):w.min,w._max=x==3?In(w.max):x==4?Pa(w.max,w.asinh):
x==100?w.fwd(w.max):w.max,d[g]=$=!0}}if($){k.forEach((g,b)=>{s==2?b>0&&d.y&&(g._paths=null):d[g.scale]&&(g._paths=null)});for(let g in d)jo=!0,yt("setScale",g);Ct&&H.left>=0&&(uo=en=!0)}for(let g in K)
K[g]=null}function Am(u){let d=qa(gt-1,0,St-1),$=qa(bt+1,0,St-1);for(;u[d]==null&&d>0;)d--;for(;u[$]==null&&$<St-1;)$++;return[d,$]}function Lm(){if(St>0){let u=k.some(d=>d._focus)&&It!=wn.alpha;u&&(h.
globalAlpha=It=wn.alpha),k.forEach((d,$)=>{if($>0&&d.show&&(yi($,!1),yi($,!0),d._paths==null)){let g=It;It!=d.alpha&&(h.globalAlpha=It=d.alpha);let b=s==2?[0,t[$][0].length-1]:Am(t[$]);d._paths=d.paths(
o,$,b[0],b[1]),It!=g&&(h.globalAlpha=It=g)}}),k.forEach((d,$)=>{if($>0&&d.show){let g=It;It!=d.alpha&&(h.globalAlpha=It=d.alpha),d._paths!=null&&vi($,!1);{let b=d._paths!=null?d._paths.gaps:null,w=d.points.
show(o,$,gt,bt,b),x=d.points.filter(o,$,w,b);(w||x)&&(d.points._paths=d.points.paths(o,$,gt,bt,x),vi($,!0))}It!=g&&(h.globalAlpha=It=g),yt("drawSeries",$)}}),u&&(h.globalAlpha=It=1)}}function yi(u,d){
let $=d?k[u].points:k[u];$._stroke=$.stroke(o,u),$._fill=$.fill(o,u)}function vi(u,d){let $=d?k[u].points:k[u],{stroke:g,fill:b,clip:w,flags:x,_stroke:S=$._stroke,_fill:E=$._fill,_width:L=$.width}=$._paths;
L=De(L*Ce,3);let F=null,I=L%2/2;d&&E==null&&(E=L>0?"#fff":S);let te=$.pxAlign==1&&I>0;if(te&&h.translate(I,I),!d){let Pe=Ht-L/2,ke=Xt-L/2,he=Dt+L,Z=un+L;F=new Path2D,F.rect(Pe,ke,he,Z)}d?vl(S,L,$.dash,
$.cap,E,g,b,x,w):Fm(u,S,L,$.dash,$.cap,E,g,b,x,F,w),te&&h.translate(-I,-I)}function Fm(u,d,$,g,b,w,x,S,E,L,F){let I=!1;E!=0&&G.forEach((te,Pe)=>{if(te.series[0]==u){let ke=k[te.series[1]],he=t[te.series[1]],
Z=(ke._paths||er).band;so(Z)&&(Z=te.dir==1?Z[0]:Z[1]);let z,ze=null;ke.show&&Z&&n$(he,gt,bt)?(ze=te.fill(o,Pe)||w,z=ke._paths.clip):Z=null,vl(d,$,g,b,ze,x,S,E,L,F,z,Z),I=!0}}),I||vl(d,$,g,b,w,x,S,E,L,
F)}let ki=ms|ja;function vl(u,d,$,g,b,w,x,S,E,L,F,I){bi(u,d,$,g,b),(E||L||I)&&(h.save(),E&&h.clip(E),L&&h.clip(L)),I?(S&ki)==ki?(h.clip(I),F&&h.clip(F),ir(b,x),ar(u,w,d)):S&ja?(ir(b,x),h.clip(I),ar(u,
w,d)):S&ms&&(h.save(),h.clip(I),F&&h.clip(F),ir(b,x),h.restore(),ar(u,w,d)):(ir(b,x),ar(u,w,d)),(E||L||I)&&h.restore()}function ar(u,d,$){$>0&&(d instanceof Map?d.forEach((g,b)=>{h.strokeStyle=lr=b,h.
stroke(g)}):d!=null&&u&&h.stroke(d))}function ir(u,d){d instanceof Map?d.forEach(($,g)=>{h.fillStyle=Vo=g,h.fill($)}):d!=null&&u&&h.fill(d)}function qm(u,d,$,g){let b=P[u],w;if(g<=0)w=[0,0];else{let x=b.
_space=b.space(o,u,d,$,g),S=b._incrs=b.incrs(o,u,d,$,g,x);w=kg(d,$,S,g,x)}return b._found=w}function kl(u,d,$,g,b,w,x,S,E,L){let F=x%2/2;v==1&&h.translate(F,F),bi(S,x,E,L,S),h.beginPath();let I,te,Pe,
ke,he=b+(g==0||g==3?-w:w);$==0?(te=b,ke=he):(I=b,Pe=he);for(let Z=0;Z<u.length;Z++)d[Z]!=null&&($==0?I=Pe=u[Z]:te=ke=u[Z],h.moveTo(I,te),h.lineTo(Pe,ke));h.stroke(),v==1&&h.translate(-F,-F)}function Dm(u){
let d=!0;return P.forEach(($,g)=>{if(!$.show)return;let b=O[$.scale];if(b.min==null){$._show&&(d=!1,$._show=!1,Uo(!1));return}else $._show||(d=!1,$._show=!0,Uo(!1));let w=$.side,x=w%2,{min:S,max:E}=b,
[L,F]=qm(g,S,E,x==0?le:D);if(F==0)return;let I=b.distr==2,te=$._splits=$.splits(o,g,S,E,L,F,I),Pe=b.distr==2?te.map(z=>fn[z]):te,ke=b.distr==2?fn[te[1]]-fn[te[0]]:L,he=$._values=$.values(o,$.filter(o,
Pe,g,F,ke),g,F,ke);$._rotate=w==2?$.rotate(o,he,g,F):0;let Z=$._size;$._size=an($.size(o,he,g,u)),Z!=null&&$._size!=Z&&(d=!1)}),d}function Im(u){let d=!0;return $i.forEach(($,g)=>{let b=$(o,g,mo,u);b!=
Vn[g]&&(d=!1),Vn[g]=b}),d}function jm(){for(let u=0;u<P.length;u++){let d=P[u];if(!d.show||!d._show)continue;let $=d.side,g=$%2,b,w,x=d.stroke(o,u),S=$==0||$==3?-1:1,[E,L]=d._found;if(d.label!=null){let Rt=d.
labelGap*S,Ut=ht((d._lpos+Rt)*Ce);_i(d.labelFont[0],x,"center",$==2?"top":qu),h.save(),g==1?(b=w=0,h.translate(Ut,ht(Xt+un/2)),h.rotate(($==3?-Jr:Jr)/2)):(b=ht(Ht+Dt/2),w=Ut);let $o=Mf(d.label)?d.label(
o,u,E,L):d.label;h.fillText($o,b,w),h.restore()}if(L==0)continue;let F=O[d.scale],I=g==0?Dt:un,te=g==0?Ht:Xt,Pe=d._splits,ke=F.distr==2?Pe.map(Rt=>fn[Rt]):Pe,he=F.distr==2?fn[Pe[1]]-fn[Pe[0]]:E,Z=d.ticks,
z=d.border,ze=Z.show?Z.size:0,nt=ht(ze*Ce),vt=ht((d.alignTo==2?d._size-ze-d.gap:d.gap)*Ce),Fe=d._rotate*-Jr/180,ot=M(d._pos*Ce),zt=(nt+vt)*S,Nt=ot+zt;w=g==0?Nt:0,b=g==1?Nt:0;let nn=d.font[0],dn=d.align==
1?as:d.align==2?Ta:Fe>0?as:Fe<0?Ta:g==0?"center":$==3?Ta:as,kn=Fe||g==1?"middle":$==2?"top":qu;_i(nn,x,dn,kn);let Vt=d.font[1]*d.lineGap,on=Pe.map(Rt=>M(i(Rt,F,I,te))),mn=d._values;for(let Rt=0;Rt<mn.
length;Rt++){let Ut=mn[Rt];if(Ut!=null){g==0?b=on[Rt]:w=on[Rt],Ut=""+Ut;let $o=Ut.indexOf(`
`)==-1?[Ut]:Ut.split(/\n/gm);for(let At=0;At<$o.length;At++){let Bi=$o[At];Fe?(h.save(),h.translate(b,w+At*Vt),h.rotate(Fe),h.fillText(Bi,0,0),h.restore()):h.fillText(Bi,b,w+At*Vt)}}}Z.show&&kl(on,Z.filter(
o,ke,u,L,he),g,$,ot,nt,De(Z.width*Ce,3),Z.stroke(o,u),Z.dash,Z.cap);let xn=d.grid;xn.show&&kl(on,xn.filter(o,ke,u,L,he),g,g==0?2:1,g==0?Xt:Ht,g==0?un:Dt,De(xn.width*Ce,3),xn.stroke(o,u),xn.dash,xn.cap),
z.show&&kl([ot],[1],g==0?1:0,g==0?1:2,g==1?Xt:Ht,g==1?un:Dt,De(z.width*Ce,3),z.stroke(o,u),z.dash,z.cap)}yt("drawAxes")}function Uo(u){k.forEach((d,$)=>{$>0&&(d._paths=null,u&&(s==1?(d.min=null,d.max=
null):d.facets.forEach(g=>{g.min=null,g.max=null})))})}let cr=!1,xl=!1,Ts=[];function Wm(){xl=!1;for(let u=0;u<Ts.length;u++)yt(...Ts[u]);Ts.length=0}function Go(){cr||($$(xi),cr=!0)}function Bm(u,d=!1){
cr=!0,xl=d,u(o),xi(),d&&Ts.length>0&&queueMicrotask(Wm)}o.batch=Bm;function xi(){if(fl&&(Rm(),fl=!1),jo&&(Tm(),jo=!1),or){if(Ge(_,as,Ie),Ge(_,"top",dt),Ge(_,Ks,le),Ge(_,Ys,D),Ge(y,as,Ie),Ge(y,"top",dt),
Ge(y,Ks,le),Ge(y,Ys,D),Ge(m,Ks,Pn),Ge(m,Ys,ao),p.width=ht(Pn*Ce),p.height=ht(ao*Ce),P.forEach(({_el:u,_show:d,_size:$,_pos:g,side:b})=>{if(u!=null)if(d){let w=b===3||b===0?$:0,x=b%2==1;Ge(u,x?"left":"\
top",g-w),Ge(u,x?"width":"height",$),Ge(u,x?"top":"left",x?dt:Ie),Ge(u,x?"height":"width",x?D:le),La(u,Eo)}else Qt(u,Eo)}),lr=Vo=pl=$l=gl=bl=_l=wl=hl=null,It=1,Ps(!0),Ie!=Io||dt!=io||le!=_n||D!=co){Uo(
!1);let u=le/_n,d=D/co;if(Ct&&!uo&&H.left>=0){H.left*=u,H.top*=d,Jo&&Tn(Jo,ht(H.left),0,le,D),Qo&&Tn(Qo,0,ht(H.top),le,D);for(let $=0;$<tn.length;$++){let g=tn[$];g!=null&&(Ho[$]*=u,zo[$]*=d,Tn(g,an(Ho[$]),
an(zo[$]),le,D))}}if(He.show&&!sr&&He.left>=0&&He.width>0){He.left*=u,He.width*=u,He.top*=d,He.height*=d;for(let $ in Cl)Ge(Zo,$,He[$])}Io=Ie,io=dt,_n=le,co=D}yt("setSize"),or=!1}Pn>0&&ao>0&&(h.clearRect(
0,0,p.width,p.height),yt("drawClear"),Y.forEach(u=>u()),yt("draw")),He.show&&sr&&(ur(He),sr=!1),Ct&&uo&&(ho(null,!0,!1),uo=!1),ue.show&&ue.live&&en&&(Ol(),en=!1),c||(c=!0,o.status=1,yt("ready")),Ss=!1,
cr=!1}o.redraw=(u,d)=>{jo=d||!1,u!==!1?Gn(A,N.min,N.max):Go()};function Sl(u,d){let $=O[u];if($.from==null){if(St==0){let g=$.range(o,d.min,d.max,u);d.min=g[0],d.max=g[1]}if(d.min>d.max){let g=d.min;d.
min=d.max,d.max=g}if(St>1&&d.min!=null&&d.max!=null&&d.max-d.min<1e-16)return;u==A&&$.distr==2&&St>0&&(d.min=$n(d.min,t[0]),d.max=$n(d.max,t[0]),d.min==d.max&&d.max++),K[u]=d,fl=!0,Go()}}o.setScale=Sl;
let Tl,Ml,Jo,Qo,Si,Ti,Ko,Yo,Mi,Oi,Be,Ke,Un=!1,Tt=H.drag,_t=Tt.x,wt=Tt.y;Ct&&(H.x&&(Tl=ln(jh,y)),H.y&&(Ml=ln(Wh,y)),N.ori==0?(Jo=Tl,Qo=Ml):(Jo=Ml,Qo=Tl),Be=H.left,Ke=H.top);let He=o.select=ut({show:!0,
over:!0,left:0,width:0,top:0,height:0},e.select),Zo=He.show?ln(Ih,He.over?y:_):null;function ur(u,d){if(He.show){for(let $ in u)He[$]=u[$],$ in Cl&&Ge(Zo,$,u[$]);d!==!1&&yt("setSelect")}}o.setSelect=ur;
function Hm(u){if(k[u].show)ft&&La(Xe[u],Eo);else if(ft&&Qt(Xe[u],Eo),Ct){let $=Bo?tn[0]:tn[u];$!=null&&Tn($,-10,-10,le,D)}}function Gn(u,d,$){Sl(u,{min:d,max:$})}function yn(u,d,$,g){d.focus!=null&&Jm(
u),d.show!=null&&k.forEach((b,w)=>{w>0&&(u==w||u==null)&&(b.show=d.show,Hm(w),s==2?(Gn(b.facets[0].scale,null,null),Gn(b.facets[1].scale,null,null)):Gn(b.scale,null,null),Go())}),$!==!1&&yt("setSeries",
u,d),g&&Cs("setSeries",o,u,d)}o.setSeries=yn;function zm(u,d){ut(G[u],d)}function Vm(u,d){u.fill=ge(u.fill||null),u.dir=Oe(u.dir,-1),d=d??G.length,G.splice(d,0,u)}function Um(u){u==null?G.length=0:G.splice(
u,1)}o.addBand=Vm,o.setBand=zm,o.delBand=Um;function Gm(u,d){k[u].alpha=d,Ct&&tn[u]!=null&&(tn[u].style.opacity=d),ft&&Xe[u]&&(Xe[u].style.opacity=d)}let Cn,Jn,po,Xo={focus:!0};function Jm(u){if(u!=po){
let d=u==null,$=wn.alpha!=1;k.forEach((g,b)=>{if(s==1||b>0){let w=d||b==0||b==u;g._focus=d?null:w,$&&Gm(b,w?1:wn.alpha)}}),po=u,$&&Go()}}ft&&Wo&&Et(Wu,Ee,u=>{H._lock||(fo(u),po!=null&&yn(null,Xo,!0,ct.
setSeries))});function vn(u,d,$){let g=O[d];$&&(u=u/Ce-(g.ori==1?dt:Ie));let b=le;g.ori==1&&(b=D,u=b-u),g.dir==-1&&(u=b-u);let w=g._min,x=g._max,S=u/b,E=w+(x-w)*S,L=g.distr;return L==3?us(10,E):L==4?s$(
E,g.asinh):L==100?g.bwd(E):E}function Qm(u,d){let $=vn(u,A,d);return $n($,t[0],gt,bt)}o.valToIdx=u=>$n(u,t[0]),o.posToIdx=Qm,o.posToVal=vn,o.valToPos=(u,d,$)=>O[d].ori==0?r(u,O[d],$?Dt:le,$?Ht:0):a(u,
O[d],$?un:D,$?Xt:0),o.setCursor=(u,d,$)=>{Be=u.left,Ke=u.top,ho(null,d,$)};function Pi(u,d){Ge(Zo,as,He.left=u),Ge(Zo,Ks,He.width=d)}function Ci(u,d){Ge(Zo,"top",He.top=u),Ge(Zo,Ys,He.height=d)}let Ms=N.
ori==0?Pi:Ci,Os=N.ori==1?Pi:Ci;function Km(){if(ft&&ue.live)for(let u=s==2?1:0;u<k.length;u++){if(u==0&&Zt)continue;let d=ue.values[u],$=0;for(let g in d)bn[u][$++].firstChild.nodeValue=d[g]}}function Ol(u,d){
if(u!=null&&(u.idxs?u.idxs.forEach(($,g)=>{Le[g]=$}):i$(u.idx)||Le.fill(u.idx),ue.idx=Le[0]),ft&&ue.live){for(let $=0;$<k.length;$++)($>0||s==1&&!Zt)&&Ym($,Le[$]);Km()}en=!1,d!==!1&&yt("setLegend")}o.
setLegend=Ol;function Ym(u,d){let $=k[u],g=u==0&&ie==2?fn:t[u],b;Zt?b=$.values(o,u,d)??zn:(b=$.value(o,d==null?null:g[d],u,d),b=b==null?zn:{_:b}),ue.values[u]=b}function ho(u,d,$){Mi=Be,Oi=Ke,[Be,Ke]=
H.move(o,Be,Ke),H.left=Be,H.top=Ke,Ct&&(Jo&&Tn(Jo,ht(Be),0,le,D),Qo&&Tn(Qo,0,ht(Ke),le,D));let g,b=gt>bt;Cn=qe,Jn=null;let w=N.ori==0?le:D,x=N.ori==1?le:D;if(Be<0||St==0||b){g=H.idx=null;for(let S=0;S<
k.length;S++){let E=tn[S];E!=null&&Tn(E,-10,-10,le,D)}Wo&&yn(null,Xo,!0,u==null&&ct.setSeries),ue.live&&(Le.fill(g),en=!0)}else{let S,E,L;s==1&&(S=N.ori==0?Be:Ke,E=vn(S,A),g=H.idx=$n(E,t[0],gt,bt),L=B(
t[0][g],N,w,0));let F=-10,I=-10,te=0,Pe=0,ke=!0,he="",Z="";for(let z=s==2?1:0;z<k.length;z++){let ze=k[z],nt=Le[z],vt=nt==null?null:s==1?t[z][nt]:t[z][1][nt],Fe=H.dataIdx(o,z,g,E),ot=Fe==null?null:s==
1?t[z][Fe]:t[z][1][Fe];if(en=en||ot!=vt||Fe!=nt,Le[z]=Fe,z>0&&ze.show){let zt=Fe==null?-10:Fe==g?L:B(s==1?t[0][Fe]:t[z][0][Fe],N,w,0),Nt=ot==null?-10:ee(ot,s==1?O[ze.scale]:O[ze.facets[1].scale],x,0);
if(Wo&&ot!=null){let nn=N.ori==1?Be:Ke,dn=$t(wn.dist(o,z,Fe,Nt,nn));if(dn<Cn){let kn=wn.bias;if(kn!=0){let Vt=vn(nn,ze.scale),on=ot>=0?1:-1,mn=Vt>=0?1:-1;mn==on&&(mn==1?kn==1?ot>=Vt:ot<=Vt:kn==1?ot<=Vt:
ot>=Vt)&&(Cn=dn,Jn=z)}else Cn=dn,Jn=z}}if(en||Bo){let nn,dn;N.ori==0?(nn=zt,dn=Nt):(nn=Nt,dn=zt);let kn,Vt,on,mn,xn,Rt,Ut=!0,$o=Mt.bbox;if($o!=null){Ut=!1;let At=$o(o,z);on=At.left,mn=At.top,kn=At.width,
Vt=At.height}else on=nn,mn=dn,kn=Vt=Mt.size(o,z);if(Rt=Mt.fill(o,z),xn=Mt.stroke(o,z),Bo)z==Jn&&Cn<=wn.prox&&(F=on,I=mn,te=kn,Pe=Vt,ke=Ut,he=Rt,Z=xn);else{let At=tn[z];At!=null&&(Ho[z]=on,zo[z]=mn,Ju(
At,kn,Vt,Ut),Uu(At,Rt,xn),Tn(At,an(on),an(mn),le,D))}}}}if(Bo){let z=wn.prox,ze=po==null?Cn<=z:Cn>z||Jn!=po;if(en||ze){let nt=tn[0];nt!=null&&(Ho[0]=F,zo[0]=I,Ju(nt,te,Pe,ke),Uu(nt,he,Z),Tn(nt,an(F),an(
I),le,D))}}}if(He.show&&Un)if(u!=null){let[S,E]=ct.scales,[L,F]=ct.match,[I,te]=u.cursor.sync.scales,Pe=u.cursor.drag;if(_t=Pe._x,wt=Pe._y,_t||wt){let{left:ke,top:he,width:Z,height:z}=u.select,ze=u.scales[I].
ori,nt=u.posToVal,vt,Fe,ot,zt,Nt,nn=S!=null&&L(S,I),dn=E!=null&&F(E,te);nn&&_t?(ze==0?(vt=ke,Fe=Z):(vt=he,Fe=z),ot=O[S],zt=B(nt(vt,I),ot,w,0),Nt=B(nt(vt+Fe,I),ot,w,0),Ms(gn(zt,Nt),$t(Nt-zt))):Ms(0,w),
dn&&wt?(ze==1?(vt=ke,Fe=Z):(vt=he,Fe=z),ot=O[E],zt=ee(nt(vt,te),ot,x,0),Nt=ee(nt(vt+Fe,te),ot,x,0),Os(gn(zt,Nt),$t(Nt-zt))):Os(0,x)}else El()}else{let S=$t(Mi-Si),E=$t(Oi-Ti);if(N.ori==1){let te=S;S=E,
E=te}_t=Tt.x&&S>=Tt.dist,wt=Tt.y&&E>=Tt.dist;let L=Tt.uni;L!=null?_t&&wt&&(_t=S>=L,wt=E>=L,!_t&&!wt&&(E>S?wt=!0:_t=!0)):Tt.x&&Tt.y&&(_t||wt)&&(_t=wt=!0);let F,I;_t&&(N.ori==0?(F=Ko,I=Be):(F=Yo,I=Ke),Ms(
gn(F,I),$t(I-F)),wt||Os(0,x)),wt&&(N.ori==1?(F=Ko,I=Be):(F=Yo,I=Ke),Os(gn(F,I),$t(I-F)),_t||Ms(0,w)),!_t&&!wt&&(Ms(0,0),Os(0,0))}if(Tt._x=_t,Tt._y=wt,u==null){if($){if(Wi!=null){let[S,E]=ct.scales;ct.
values[0]=S!=null?vn(N.ori==0?Be:Ke,S):null,ct.values[1]=E!=null?vn(N.ori==1?Be:Ke,E):null}Cs(Ma,o,Be,Ke,le,D,g)}if(Wo){let S=$&&ct.setSeries,E=wn.prox;po==null?Cn<=E&&yn(Jn,Xo,!0,S):Cn>E?yn(null,Xo,!0,
S):Jn!=po&&yn(Jn,Xo,!0,S)}}en&&(ue.idx=g,Ol()),d!==!1&&yt("setCursor")}let Qn=null;Object.defineProperty(o,"rect",{get(){return Qn==null&&Ps(!1),Qn}});function Ps(u=!1){u?Qn=null:(Qn=y.getBoundingClientRect(),
yt("syncRect",Qn))}function Ei(u,d,$,g,b,w,x){H._lock||Un&&u!=null&&u.movementX==0&&u.movementY==0||(Pl(u,d,$,g,b,w,x,!1,u!=null),u!=null?ho(null,!0,!0):ho(d,!0,!1))}function Pl(u,d,$,g,b,w,x,S,E){if(Qn==
null&&Ps(!1),fo(u),u!=null)$=u.clientX-Qn.left,g=u.clientY-Qn.top;else{if($<0||g<0){Be=-10,Ke=-10;return}let[L,F]=ct.scales,I=d.cursor.sync,[te,Pe]=I.values,[ke,he]=I.scales,[Z,z]=ct.match,ze=d.axes[0].
side%2==1,nt=N.ori==0?le:D,vt=N.ori==1?le:D,Fe=ze?w:b,ot=ze?b:w,zt=ze?g:$,Nt=ze?$:g;if(ke!=null?$=Z(L,ke)?i(te,O[L],nt,0):-10:$=nt*(zt/Fe),he!=null?g=z(F,he)?i(Pe,O[F],vt,0):-10:g=vt*(Nt/ot),N.ori==1){
let nn=$;$=g,g=nn}}E&&(d==null||d.cursor.event.type==Ma)&&(($<=1||$>=le-1)&&($=Po($,le)),(g<=1||g>=D-1)&&(g=Po(g,D))),S?(Si=$,Ti=g,[Ko,Yo]=H.move(o,$,g)):(Be=$,Ke=g)}let Cl={width:0,height:0,left:0,top:0};
function El(){ur(Cl,!1)}let Ni,Ri,Ai,Li;function Fi(u,d,$,g,b,w,x){Un=!0,_t=wt=Tt._x=Tt._y=!1,Pl(u,d,$,g,b,w,x,!0,!1),u!=null&&(Et(Oa,Ra,qi,!1),Cs(Iu,o,Ko,Yo,le,D,null));let{left:S,top:E,width:L,height:F}=He;
Ni=S,Ri=E,Ai=L,Li=F}function qi(u,d,$,g,b,w,x){Un=Tt._x=Tt._y=!1,Pl(u,d,$,g,b,w,x,!1,!0);let{left:S,top:E,width:L,height:F}=He,I=L>0||F>0,te=Ni!=S||Ri!=E||Ai!=L||Li!=F;if(I&&te&&ur(He),Tt.setScale&&I&&
te){let Pe=S,ke=L,he=E,Z=F;if(N.ori==1&&(Pe=E,ke=F,he=S,Z=L),_t&&Gn(A,vn(Pe,A),vn(Pe+ke,A)),wt)for(let z in O){let ze=O[z];z!=A&&ze.from==null&&ze.min!=qe&&Gn(z,vn(he+Z,z),vn(he,z))}El()}else H.lock&&
(H._lock=!H._lock,ho(d,!0,u!=null));u!=null&&(Do(Oa,Ra),Cs(Oa,o,Be,Ke,le,D,null))}function Zm(u,d,$,g,b,w,x){if(H._lock)return;fo(u);let S=Un;if(Un){let E=!0,L=!0,F=10,I,te;N.ori==0?(I=_t,te=wt):(I=wt,
te=_t),I&&te&&(E=Be<=F||Be>=le-F,L=Ke<=F||Ke>=D-F),I&&E&&(Be=Be<Ko?0:le),te&&L&&(Ke=Ke<Yo?0:D),ho(null,!0,!0),Un=!1}Be=-10,Ke=-10,Le.fill(null),ho(null,!0,!0),S&&(Un=S)}function Di(u,d,$,g,b,w,x){H._lock||
(fo(u),ml(),El(),u!=null&&Cs(Bu,o,Be,Ke,le,D,null))}function Ii(){P.forEach(xg),dl(o.width,o.height,!0)}No(Qr,cs,Ii);let es={};es.mousedown=Fi,es.mousemove=Ei,es.mouseup=qi,es.dblclick=Di,es.setSeries=
(u,d,$,g)=>{let b=ct.match[2];$=b(o,d,$),$!=-1&&yn($,g,!0,!1)},Ct&&(Et(Iu,y,Fi),Et(Ma,y,Ei),Et(ju,y,u=>{fo(u),Ps(!1)}),Et(Wu,y,Zm),Et(Bu,y,Di),Wa.add(o),o.syncRect=Ps);let fr=o.hooks=e.hooks||{};function yt(u,d,$){
xl?Ts.push([u,d,$]):u in fr&&fr[u].forEach(g=>{g.call(null,o,d,$)})}(e.plugins||[]).forEach(u=>{for(let d in u.hooks)fr[d]=(fr[d]||[]).concat(u.hooks[d])});let ji=(u,d,$)=>$,ct=ut({key:null,setSeries:!1,
filters:{pub:Xu,sub:Xu},scales:[A,k[1]?k[1].scale:null],match:[ef,ef,ji],values:[null,null]},H.sync);ct.match.length==2&&ct.match.push(ji),H.sync=ct;let Wi=ct.key,Nl=Yf(Wi);function Cs(u,d,$,g,b,w,x){
ct.filters.pub(u,d,$,g,b,w,x)&&Nl.pub(u,d,$,g,b,w,x)}Nl.sub(o);function Xm(u,d,$,g,b,w,x){ct.filters.sub(u,d,$,g,b,w,x)&&es[u](null,d,$,g,b,w,x)}o.pub=Xm;function ep(){Nl.unsub(o),Wa.delete(o),lo.clear(),
Fa(Qr,cs,Ii),f.remove(),Ee?.remove(),yt("destroy")}o.destroy=ep;function Rl(){yt("init",e,t),gi(t||e.data,!1),K[A]?Sl(A,K[A]):ml(),sr=He.show&&(He.width>0||He.height>0),uo=en=!0,dl(e.width,e.height)}return k.
forEach(hi),P.forEach(Nm),n?n instanceof HTMLElement?(n.appendChild(f),Rl()):n(o,Rl):Rl(),o}xt.assign=ut;xt.fmtNum=Ja;xt.rangeNum=Kr;xt.rangeLog=Xr;xt.rangeAsinh=Ua;xt.orient=Ao;xt.pxRatio=Ce;xt.join=
h$;xt.fmtDate=Ka,xt.tzDate=T$;xt.sync=Yf;{xt.addGap=ig,xt.clipGaps=nl;let e=xt.paths={points:od};e.linear=rd,e.stepped=fg,e.bars=dg,e.spline=pg}var cd=150,gs=[.001,.01,.1,1,10,60,600,3600,21600,86400,604800],bs=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function Mn(e){let{title:t,times:n,lines:o,format:s,log:r}=e,
a=we(null),i=we(void 0),c=we(e),[f,p]=V(null);c.current=e,We(()=>{let m=a.current,_=new xt({...Sg(()=>c.current,p),width:m.clientWidth,height:cd},[[]],m);i.current=_;let y=new ResizeObserver(()=>_.setSize(
{width:m.clientWidth,height:cd})),v=()=>_.redraw(!1,!0);return y.observe(m),addEventListener("theme",v),document.fonts.ready.then(v),()=>{y.disconnect(),removeEventListener("theme",v),_.destroy()}},[]),
We(()=>{let m=o.map(({values:_})=>r?_.map(y=>y===null?y:Math.max(y,gs[0])):_);i.current?.setData([n,...m])},[n]);let h=({values:m})=>(f===null?m.findLast(_=>_!==null):m[f])??null;return l`<section class="card plot">
		<header>
			<h2>${t}</h2>
			<div class="aside">${f!==null&&n[f]?Ne(n[f]):Tr()}</div>
		</header>
		<div class="legend">
			${o.map(m=>l`
				<span class="key ${m.colour}">${m.label} <b>${s(h(m))}</b></span>
			`)}
		</div>
		<div class="canvas" ref=${a} role="img" aria-label="${t}, over time"></div>
	</section>`}function Sg(e,t){let{lines:n,log:o,tick:s}=e(),r={stroke:()=>bs("muted"),font:"11px Inter, sans-serif",ticks:{show:!1}};return{legend:{show:!1},padding:[12,16,0,0],cursor:{y:!1,drag:{x:!1},
sync:{key:"time"},points:{size:6}},scales:{y:o?{distr:3,range:(i,c,f)=>{let p=Math.min(gs.findLastIndex(m=>m<=(c??.01)),gs.length-2),h=gs.find((m,_)=>_>p&&m>=(f??1))??f;return[gs[Math.max(p,0)],h]}}:{
range:(i,c,f)=>[0,Math.max((f??0)*1.1,4)]}},axes:[{...r,size:26,space:70,grid:{show:!1},values:(i,c,f,p,h)=>c.map(m=>h>=86400||As(m)==="00:00"?kc(m):As(m))},{...r,size:60,space:28,grid:{stroke:()=>bs(
"line"),width:1},values:(i,c)=>c.map(f=>f===null?"":s(f)),...o&&{splits:(i,c,f,p)=>gs.filter(h=>h>=f&&h<=p),filter:(i,c)=>c}}],series:[{},...n.map(i=>({width:1.5,stroke:()=>bs(i.colour),dash:i.dashed?
[4,4]:void 0,fill:i.filled?()=>`${bs(i.colour)}1f`:void 0,points:{show:!1,size:3,fill:()=>bs(i.colour),filter:Tg}}))],hooks:{setCursor:[i=>t(i.cursor.idx??null)],draw:[i=>Mg(i,e().marks)]}}}function Tg(e,t){
let n=Array.from(e.data[t]??[]);return n.flatMap((o,s)=>o!==null&&(n[s-1]??n[s+1]??null)===null?[s]:[])}function Mg(e,t){let{ctx:n,bbox:o}=e,s=xt.pxRatio;n.save(),n.strokeStyle=n.fillStyle=bs("muted"),
n.lineWidth=s,n.font=`${10*s}px Inter, sans-serif`,n.textAlign="center",n.textBaseline="bottom",n.setLineDash([2*s,3*s]);let r=-1/0;for(let{at:a,kind:i}of t){let c=Math.min(Math.round(e.valToPos(a,"x",
!0)),o.left+o.width);if(!(c>=o.left))continue;n.beginPath(),n.moveTo(c,o.top),n.lineTo(c,o.top+o.height),n.stroke();let f=Math.max(c,o.left+14*s);f-r>40*s&&n.fillText(i,r=f,o.top)}n.restore()}var ud=[["hour","Hour"],["day","Day"],["week","Week"]];function Wn(e){return ud.some(([t])=>t===e.range)?e.range:"hour"}function Bn({range:e}){return l`<${Zn} label="Time range" options=${ud} param="range" value=${e} />`}
function _s(e,t){return j(fe("history",{range:e,...t}),e==="hour"?Te*2:rt)}function ll(e,t){if(!e)return null;let n=e[t].slice(-1-Math.ceil(60/e.step),-1).filter(o=>o!==null);return n.length?n.reduce(
(o,s)=>o+s)*60/(n.length*e.step):null}var Og=30;function oi(e,t){return Math.max(Math.min(e.findIndex(n=>n!==null)-1,t-Og),0)}function si({from:e,step:t},n){let o=Lt()-(e+(n.length-1)*t),s=n.length-+(o<
30),r=oi(n,s),a=c=>(c??[]).slice(r,s),i=c=>a(c.map((f,p)=>f===null?f:f*60/(p===c.length-1?Math.min(o,t):t)));return{times:a(n).map((c,f)=>e+(r+f)*t),cut:a,perMinute:i}}function fd(e){let{times:t,cut:n,
perMinute:o}=si(e,e.pushed);return{times:t,pushed:o(e.pushed),done:o(e.done),failed:o(e.failed),postponed:o(e.postponed),waiting:n(e.waiting),wait_p50:n(e.wait_p50),wait_p95:n(e.wait_p95),run_p50:n(e.
run_p50),run_p95:n(e.run_p95)}}function ws({history:e,backlog:t=!0}){let{data:n}=e,o=st(()=>n&&fd(n),[n]);if(!n||!o)return l`<div class="plots absent"><${se} of=${e} /></div>`;if(!n.tracked)return l`<${q}>
			<${ne} title="No history">
				Nothing has happened here lately, or it is not among the 200 busiest, which have a history of their own.
			<//>
		<//>`;let s={times:o.times,marks:n.marks,format:Ze,tick:Rn},r=[{label:"Pushed",colour:"faint",values:o.pushed},{label:"Completed",colour:"accent",values:o.done,filled:!0},{label:"Failed",colour:"bad",
values:o.failed},...o.postponed.some(Boolean)?[{label:"Postponed",colour:"warn",values:o.postponed}]:[]],a=[{label:"Ready",colour:"accent",values:o.waiting,filled:!0}];return l`<div class="plots">
		<${Mn} key=${r.length} ...${s} title="Jobs a minute" lines=${r} />
		${t&&l`<${Mn} ...${s} title="Ready jobs" lines=${a} />`}
	</div>`}function ys({history:{data:e}}){let t=st(()=>e&&fd(e),[e]);if(!e?.tracked||!t)return null;let n={times:t.times,marks:e.marks,format:_e,tick:_e,log:!0},o=(s,r)=>[{label:"p95",colour:"faint",values:r},
{label:"p50",colour:"accent",values:s}];return l`<div class="plots">
		<${Mn} ...${n} title="Wait time" lines=${o(t.wait_p50,t.wait_p95)} />
		<${Mn} ...${n} title="Run time" lines=${o(t.run_p50,t.run_p95)} />
	</div>`}var ri=["concurrency","rate","group_concurrency","group_rate"],dd=e=>e.endsWith("rate");function md(e,t){let n=e[t];return n?typeof n=="string"?n:`${C(n)} at a time${t==="group_concurrency"&&n===1?", \
in order":""}`:"no limit"}function pd({queue:e}){let{limits:t,configured_limits:n,override_until:o}=e,s=ri.filter(i=>t[i]||n[i]);if(s.length===0&&!o)return null;let r=s.map(i=>[Bs(i),l`<div class="limit">
		<b>${md(t,i)}</b>
		${t[i]!==n[i]&&l`<span class="muted">in place of ${md(n,i)}</span>`}
		${e.waits_for===i&&l`<${me} tone="accent">Reached<//>`}
	</div>`]);return l`<${q} title="Limits" aside="for the whole cluster">
		<${Jt} rows=${r} />
		${o&&l`<footer>
			<span>The override ends <${pe} at=${o} /></span>
			<${lt} verb="End override" act=${async()=>(await xe("DELETE",ae("queues",e.queue,"limits")),{text:`The configured limits of ${e.queue} apply again.`})} style="small" />
		</footer>`}
	<//>`}function hd({queue:{queue:e,limits:t,configured_limits:n}}){let o=async r=>{let a=ri.filter(c=>r[c]!=="").map(c=>[c,dd(c)?r[c].replace(/^0$/,""):Number(r[c])]),i=Number(r.for);return await xe("\
POST",ae("queues",e,"limits"),{for:i,...Object.fromEntries(a)}),`The limits of ${e} are changed for ${Ue(i)}.`},s=ri.map(r=>l`<${Dn} label=${Bs(r)}>
		<input name=${r} autocomplete="off" placeholder=${n[r]||"no limit"}
			...${dd(r)?{}:{type:"number",min:0}}
			defaultValue=${t[r]===n[r]?"":String(t[r]||0)} />
	<//>`);return l`<${to} label="Limit…" of=${e} title="Override the limits of ${e}" verb="Override"
			act=${o}>
		<p>
			An empty field stays as configured, and 0 lifts a limit.
			Write a rate as <code>10/s</code>, <code>5/10s</code> or <code>100/m burst 20</code>.
		</p>
		<div class="fields">${s}</div>
		<${Hs} />
	<//>`}function $d({queue:e}){return l`<${to} label="Pause for…" of=${e} title="Pause ${e} for a time" verb="Pause" act=${async n=>(await xe("POST",ae("queues",e,"pause"),{for:Number(n.for)}),`Pause\
d ${e} for ${Ue(Number(n.for))}.`)}>
		<p>What runs now will finish. The queue resumes by itself.</p>
		<${Hs} />
	<//>`}function gd({queue:{paused:e,paused_until:t,held_until:n}}){if(e&&!t)return null;let o=t&&n&&Date.parse(n)>Date.parse(t)?n:t??n;return o&&l`<span class="muted">resumes <${pe} at=${o} /></span>`}var Pg=10;function al({pending:e,delayed:t,reserved:n,failed:o,completed:s}){return{ready:e,delayed:t,reserved:n,failed:o,completed:s}}function bd({params:e,overview:t}){let n=e.order==="name"?"name":
"load",o=sn(e),s=j(fe("queues",{match:e.match,order:n,limit:tt,offset:o||""}),ye),r=j("history/queues?range=hour",rt),{data:a}=s,i=[["load","Fullest"],["name","A to Z"]],c=e.match?l`<${ne} title="No queue has such a name">Try a shorter part of it.<//>`:
l`<${li} />`;return l`<${ce} title="Queues">
			<${kt} label="Find a queue" value=${e.match} />
			<${Zn} label="Order" param="order" value=${n} options=${i} />
		<//>
		<${q}>
			${!a&&l`<${se} of=${s} />`}
			${a?.total===0&&c}
			${!!a?.total&&l`
				<${ai} queues=${a.queues} unserved=${t.unserved} hour=${r.data} />
				<${rn} from=${o} total=${a.total} />
			`}
		<//>`}function li(){return l`<${ne} title="No queues yet">
		Add a <code>[[worker]]</code> with its queues to pogod.toml, or a <code>[queue.NAME]</code> for remote workers.
		Then push a job.
	<//>`}function il({queue:e,unserved:t}){if(e.paused)return l`<${me} tone="warn">Paused<//>`;if(t.includes(e.queue))return l`<${me} tone="bad">No worker<//>`;if(e.held_until)return l`<${me} tone="warn">Held<//>`;
let n=e.waits_for;return n&&l`<span class="badge accent" title="Its jobs wait for ${eo(n)}">
		${Ir(n)}
	</span>`}var _d=e=>e.paused||!!e.held_until;function ai({queues:e,unserved:t,hour:n,brief:o}){let s=new Map(n?.rows.map(p=>[p.queue,p])),r=xa(),a=p=>{let h=r(p);return!h||!p.waiting_since||Lt()-W(p.waiting_since)<
Pg?null:l`<p class="remark muted">Backlog ${Sa(h)}</p>`},i=(p,h,m)=>({title:p,style:`number w6 ${m}`,cell:_=>l`<${Fn} n=${al(_)[h]} href=${T("jobs",{queue:_.queue,state:h})}
			label="${p.toLowerCase()} in ${_.queue}" tone=${h==="failed"?"bad":void 0} />`}),c=p=>{let h=s.get(p.queue);return h&&n?.seconds?Ze(h.done*60/n.seconds):de},f=[{title:"Queue",cell:p=>l`<div class="with-badge">
				<a class="row" href=${T("queue",{name:p.queue})}>${p.queue}</a>
				<${il} queue=${p} unserved=${t} />
			</div>${a(p)}`},i("Ready","ready",""),!o&&i("Delayed","delayed","medium"),!o&&i("Reserved","reserved","medium"),i("Failed","failed",""),{title:"Oldest wait",style:"number w7 small",cell:p=>p.waiting_since?
pt(p.waiting_since):l`<span class="faint">${de}</span>`},!o&&{title:"Completed/min",style:"number w8 large",cell:c},!o&&{title:"Run p95",style:"number w7 large",cell:p=>_e(s.get(p.queue)?.run_p95??null)},
!o&&et()&&{title:"Actions",style:"buttons w7 medium",cell:p=>l`<${Fs} kind="queues" name=${p.queue} paused=${_d(p)} style="small" />`}];return l`<${Re} label="Queues" columns=${f} rows=${e}
		id=${p=>p.queue} />`}function wd({params:e,overview:t}){let{name:n=""}=e,o=j(ae("queues",n),ye),s=Wn(e),r=_s(s,{queue:n}),a=no({queue:n}),i=xa(n),{data:c}=o,f=c&&l`
		<${il} queue=${c} unserved=${t.unserved} /><${gd} queue=${c} />
	`,p=l`<${ce} title=${n} above=${["Queues",T("queues")]} badge=${f}>
		${c&&l`
			<${Fs} kind="queues" name=${n} paused=${_d(c)} />
			${t.limits&&l`<${$d} queue=${n} /><${hd} queue=${c} />`}
			<${Bn} range=${s} />
		`}
	<//>`;if(!c)return l`${p}<${se} of=${o} />`;let h=y=>({value:C(al(c)[y]),href:T("jobs",{queue:n,state:y})}),m=c.waits_for?/pause|hold/.test(c.waits_for)?"a resume":"a limit":"a process",_=i(c);return l`${p}
		<div class="figures">
			<${Me} label="Ready" ...${h("ready")} note="wait for ${m}" />
			<${Me} label="Oldest wait" value=${c.waiting_since?pt(c.waiting_since):de}
				note="of those" />
			<${Me} label="Delayed" ...${h("delayed")} note="are not due yet" />
			<${Me} label="Reserved" ...${h("reserved")} note="by workers" />
			<${Me} label="Failed" ...${h("failed")} note="wait for you"
				tone=${c.failed?"bad":void 0} />
			<${Me} label="Completed" ...${h("completed")} note="are kept" />
		</div>
		<${X} tone=${_?.outlook==="grows"?"warn":"calm"}>
			The backlog ${_?Sa(_):c.pending?"has no forecast yet":"is clear"}.
		<//>
		<div class="restraints"><${pd} queue=${c} /><${Lu} queue=${c} /></div>
		<${ws} history=${r} />
		<${ys} history=${r} />
		<${oo} polled=${a} filter=${{queue:n}} />`}var cl=e=>({of:e,jobs:[],scanned:0,total:0,cursor:"",requests:0,searching:!0});function yd(e,t){let n=fe("jobs",e),[o,s]=V(cl(n)),r=we(o),a=we(new AbortController),i=p=>s(r.current=p);async function c(p,h){
a.current.abort();let{signal:m}=a.current=new AbortController;for(let _=p;_.searching;){try{let y=Math.min(h-_.jobs.length,4*tt),v=await Sn(fe("jobs",{...e,limit:y,cursor:_.cursor??""}),m),M=new Set(_.
jobs.map(k=>k.id)),R=[..._.jobs,...v.jobs.filter(k=>!M.has(k.id))];_={of:n,jobs:R,scanned:_.scanned+v.scanned,total:v.total,reach:v.reach,cursor:v.next_cursor,requests:_.requests+1,searching:v.next_cursor!==
null&&R.length<h}}catch(y){_={...r.current,searching:!1,problem:it(y)}}if(m.aborted)return;i(_)}}We(()=>{i(cl(n));let p=ea(async(h,m)=>{let{jobs:_,requests:y,searching:v,cursor:M,problem:R}=r.current,
k=y<=1&&!v&&(M===null||_.length>=tt||!!R),P=Math.max(_.length,Ls().rows??0,tt);(m||k&&!ns(t.current))&&await c(cl(n),P)},ye*1.5);return()=>{p(),a.current.abort()}},[n]);let f=o.of===n?o:cl(n);return ta(
f.searching&&f.requests===0),{...f,more(){i({...f,searching:!0,problem:void 0}),Mr({rows:f.jobs.length+tt}),c(r.current,f.jobs.length+tt)},stop(){a.current.abort(),i({...r.current,searching:!1})}}}function vd({
reach:e}){if(!e)return null;let t=e.queues.flatMap(({queue:r,since:a})=>a?[`${pt(a)} in ${r}`]:[]),n=e.queues.filter(({since:r})=>!r).map(({queue:r})=>r),o=e.total-e.queues.length,s=[e.total===0&&"No \
completed job has been dropped yet.",n.length>0&&`Completed jobs are not kept in ${n.join(", ")}.`,t.length>0&&`Completed jobs reach back ${t.join(", ")}. Older ones may be gone.`,o>0&&`${U(o,"more qu\
eue has","more queues have")} dropped some.`];return l`<p class="reach muted">${s.filter(Boolean).join(" ")}</p>`}var Cg={q:"Anywhere",id:"Id",name_contains:"Name",name:"Whole name",tag:"Tag",group:"Group",text:"Payload",error:"Error"};function kd({params:e,overview:t}){let{queue:n,state:o,reason:s,group:r}=e,a=Object.
keys(e).filter(P=>P!=="queue"&&P!=="state"),{data:i}=j(n?ae("queues",n):"",ye),c=n?i?.queue===n&&al(i):t.jobs,f=o==="failed"&&!s&&ya(e),p=ya(e)?{...e,state:""}:{queue:n,reason:s},h=no(f||s?p:void 0),m=we(
null),_=yd(e,m),y=pn(h.data?.reasons.find(({key:P})=>P===s)?.label??""),v=Hr(e,y).filter(({key:P})=>P!=="state"),M=n&&i&&l`<${il} queue=${i} unserved=${t.unserved} />`,R=a.length===0&&c,k=_.jobs.some(
P=>P.waits_for==="group_hold");return l`<${ce} title="Jobs" above=${n&&[n,T("queue",{name:n})]} badge=${M}>
			${n&&r&&t.limits&&l`<${ka} queue=${n} group=${r} held=${k} />`}
			<${Ru} filter=${e} reason=${y} />
		<//>
		<${Eg} queue=${n} />
		<${Ou} filter=${e} reloadedAt=${t.reloaded_at} />
		${v.length>0&&l`<div class="chips">
			${v.map(({key:P,label:O,value:G})=>l`<a class="chip" href=${Se({[P]:""})} title=${G}>
				<span class="unseen">Remove the filter </span>
				<span class="muted">${O}</span>
				<bdi>${G}</bdi>
				<${jt} name="close" />
			</a>`)}
		</div>`}
		<nav class="tabs" aria-label="States">
			<a href=${Se({state:"",reason:""})} aria-current=${!o}>
				All <span>${R&&C(Object.values(R).reduce((P,O)=>P+O))}</span>
			</a>
			${Object.entries(Ln).map(([P,O])=>l`
				<a aria-current=${P===o} href=${Se({state:P,reason:P==="failed"?s:""})}>
					${O} <span>${R&&C(R[P])}</span>
				</a>
			`)}
		</nav>
		${f&&(h.data?.reasons.length??0)>1&&l`
			<${oo} polled=${h} filter=${e} most=${4} />
		`}
		<div ref=${m}><${Rg} results=${_} state=${o} narrowed=${a.length>0} /></div>
		<${vd} reach=${_.reach} />`}function Eg({queue:e=""}){let[t,n]=V(e),[o,s]=V(!1);Ot(()=>n(e),[e]);let r=j(o?fe("queues",{match:t.trim(),order:"load",limit:20}):"",rt);function a(i){i.preventDefault();
let{field:c,words:f}=i.target;Yn(Se({queue:t.trim(),...f.value.trim()&&{[c.value]:f.value.trim()}})),f.value=""}return l`<form class="search" role="search" onSubmit=${a}>
		<input type="search" name="words" aria-label="Search jobs"
			placeholder="Id, name, tag, error, or order: 1234" />
		<select name="field" aria-label="Where to search">
			${Object.entries(Cg).map(([i,c])=>l`<option value=${i}>${c}</option>`)}
		</select>
		<input list="queues" aria-label="Queue" placeholder="All queues" autocomplete="off" value=${t}
			onInput=${i=>n(i.currentTarget.value)}
			onFocus=${()=>s(!0)} onBlur=${()=>s(!1)} />
		<datalist id="queues">${r.data?.queues.map(i=>l`<option value=${i.queue}></option>`)}</datalist>
		<button>Search</button>
	</form>`}var Ng=new Map([["ready","Pushed"],["delayed","Due"],["reserved","Started"],["failed","Failed"],["completed","Ended"]]);function Rg({results:e,state:t="",narrowed:n}){let{jobs:o,searching:s,
cursor:r,scanned:a,total:i,requests:c,problem:f}=e,p=qr(o.some(y=>y.state==="reserved"&&y.progress)),h=[{title:"Job",cell:y=>l`<${Ag} job=${y} withState=${!t} latest=${p(y)} />`},{title:"Queue",style:"\
w9 medium",cell:y=>l`<a class="quiet" href=${Se({queue:y.queue})}>${y.queue}</a>`},{title:"Attempts",style:"number w6 large muted",cell:y=>l`<span title=${Ar(y)}>${Jc(y)}</span>`},{title:Ng.get(t)??"W\
hen",style:"number w7 muted",cell:y=>Lr(y)?"no time-out":l`<${pe} at=${y.ended_at??y.reserved_at??y.due_at??y.pushed_at} />`},et()&&t!=="completed"&&{title:"Actions",style:"buttons w9 small",cell:y=>l`<${Wr} job=${y} inRow />`}],
m=c>0&&r!==null,_=n?`${U(o.length,"job")} found in ${C(a)} of ${C(Math.max(i,a))}`:`${C(o.length)} of ${C(i)}`;return l`<${q}>
		${f&&(it(f).status===404?l`<${ne} title="No queue has this name">
				Look in <a href=${Se({queue:""})}>all queues</a>, or see <a href=${T("queues")}>their names</a>.
			<//>`:l`<${X} tone="bad">${$e(f.message)}<//>`)}
		${n&&m&&l`<div class="searching" role="status">
			<span>${s?"Searching\u2026 ":""}${_}</span>
			<progress aria-label="Searched" value=${Math.min(a/(i||1),1)}></progress>
			<button class="small" onClick=${s?e.stop:e.more}>
				${s?"Stop":"Search on"}
			</button>
		</div>`}
		${o.length>0&&l`
			<${Re} label="Jobs" columns=${h} rows=${o} id=${y=>y.id} />
			<footer>
				<span>${m?_:U(o.length,"job")}</span>
				${m&&l`
					<button aria-disabled=${s} onClick=${()=>s||e.more()}>Show more</button>
				`}
			</footer>
		`}
		${c===0&&!f&&l`<div class="loading"></div>`}
		${o.length===0&&r===null&&l`<${Fg} state=${t} narrowed=${n} />`}
	<//>`}function Ag({job:e,withState:t,latest:n}){let o=st(()=>lu(e.payload),[e.payload]),s=e.waits_for&&e.waits_for!=="pause"&&`Waits for ${eo(e.waits_for)}`,r=st(()=>({progress:e.progress}),[e]);return r.
progress=n??r.progress,l`<div class="with-badge">
			<a class="row" href=${mt(e)}>${e.name?l`<${Pt} name=${e.name} />`:e.id}</a>
			${(t||e.stopping||e.stopped)&&l`<${jr} job=${e} />`}
			${e.original_id!==e.id&&l`<${me}>Retried<//>`}
		</div>
		${e.dead_letter&&l`<p class="muted">Report of a failed job</p>`}
		${o&&l`<p class="arguments">${o}</p>`}
		${e.progress&&e.state!=="completed"&&l`
			<${Xn} of=${r.progress} running=${e.state==="reserved"} />
		`}
		${e.awaits&&l`<p class="muted"><${Us} awaits=${e.awaits} /></p>`}
		${(e.group||s)&&l`<p class="grouped muted">
			${e.group&&l`<a class="tag" href=${Se({queue:e.queue,group:e.group})} title=${e.group}>
				<span class="muted">Group </span><bdi>${e.group}</bdi>
			</a>`}
			<span>${s}</span>
		</p>`}
		${e.reason&&e.state!=="completed"&&l`
			<p class="reason ${e.state==="failed"?"bad":"muted"}">${pn(e.reason)}</p>
		`}`}var Lg=new Map([["ready",["No job is ready","Each job has found a free process."]],["delayed",["No job is delayed","Jobs show here while they wait for their time, their next attempt or a signal."]],
["reserved",["No job is reserved","A job shows here while a worker runs it."]],["failed",["No failed jobs","A job that has used up its attempts is kept here, until you retry or delete it."]],["complet\
ed",["No completed jobs","Each queue keeps its latest ones: max_completed says how many."]]]);function Fg({state:e,narrowed:t}){if(t)return l`<${ne} title="No job matches">
			${e?l`Remove a filter, or <a href=${Se({state:"",reason:""})}>look in all states</a>.`:"Remove a filter."}
		<//>`;let[n,o]=Lg.get(e)??["No jobs yet","Push one with pogo_queue_push(), or with pogod queue push."];return l`<${ne} title=${n}>${o}<//>`}function Td({params:{prefix:e,from:t},overview:n}){return n.locks?l`<${ce} title="Locks"><${kt} label="Name begins with" param="prefix" value=${e} /><//>
		<${qg} />
		<${Dg} prefix=${e} from=${t} />`:l`<${ce} title="Locks" />
			<${q}>
				<${ne} title="The cluster's feature level is too low for locks">
					Locks and values need level 2. It rises once all <a href=${T("cluster")}>nodes</a> run this
					version of pogod, and none has <code>feature_level</code> in its pogod.toml.
				<//>
			<//>`}var xd=.9;function qg(){let{data:e}=j("kv",ye);if(!e)return l`<div class="figures absent"></div>`;let{locks:t,values:n,capacity:o,waiters:s,totals:r}=e,a=Object.entries({locks:t,values:n}).map(
([c,f])=>({name:c,share:Math.max(f.keys/o.keys,f.bytes/o.bytes),note:`${Gt(f.bytes)} of ${Gt(o.bytes)}`})),i=`of at most ${Rn(o.keys)}`;return l`${a.map(({name:c,share:f})=>f>=xd&&l`<${X} tone="warn">
			<b>The space for ${c} is ${yo(f)} full.</b> When it is full, new ones are refused.
		<//>`)}
		<div class="figures">
			<${Me} label="Locks held" value=${C(t.keys)} note=${i} />
			<${Me} label="Waiting for a lock" value=${C(s)} note="calls on this node" />
			<${Me} label="Locks taken" value=${C(r.acquired)}
				note="so far; ${Rn(r.forced)} freed by force" />
			<${Me} label="Values" value=${C(n.keys)} note=${i} />
			${a.map(({name:c,share:f,note:p})=>l`<${Me} label="Space used by ${c}"
				value=${yo(f)} note=${p} tone=${f>=xd?"warn":void 0} />`)}
		</div>`}function Dg({prefix:e,from:t}){let n=j(fe("locks",{prefix:e,cursor:t,limit:tt}),ye),o=ss();if(!n.data)return l`<${q}><${se} of=${n} /><//>`;let{locks:s,cursor:r,now:a}=n.data,i=[{title:"Lock",
style:"lock",cell:({name:c})=>l`<${Wg} name=${c} />`},{title:"Holder",style:"holder",cell:({name:c,origin:f,node:p,owner:h,holder:m})=>l`<${Bg} origin=${f} />
				<p class="muted" title="Owner ${h}">on <bdi>${o(p)}</bdi>, owner <bdi>${h}</bdi></p>
				<${Hg} state=${m} name=${c} />`},ii("Held for","w7",({since:c})=>l`
			<time datetime=${c} title="Since ${Ne(W(c))}">${pt(c)}</time>
		`),ii("Expires","w9",c=>l`<${zg} lock=${c} at=${a} />`),ii("Fence","w8 muted",({fence:c})=>l`<span title="Fencing number ${c}">${c}</span>`),et()&&{title:"Actions",style:"buttons w6",cell:c=>l`<${Vg} lock=${c} />`}];
return l`<div class="locks"><${q}>
		${s.length===0?l`<${Ig} prefix=${e} paged=${!!(t||r)} />`:l`<${Re} label="Locks" columns=${i} rows=${s}
				id=${c=>c.name} />`}
		${(t||r)&&l`<footer>
			<span>In the order of their names</span>
			<div class="actions">
				${t&&l`<a class="button" href=${Se({from:""})}>First</a>`}
				${r&&l`<a class="button" href=${Se({from:r})}>Next</a>`}
			</div>
		</footer>`}
	<//></div>`}function ii(e,t,n){return{title:e,style:`number ${t}`,cell:o=>l`<p class="repeated">${e}</p>${n(o)}`}}function Ig({prefix:e,paged:t}){return t?l`<${ne} title="No lock on this page">They were released, or have expired.<//>`:
e?l`<${ne} title="No lock name begins with that">
			Upper and lower case differ, and Laravel's names begin with the prefix of its cache.
			See <a href=${Se({prefix:""})}>all locks</a>.
		<//>`:l`<${ne} title="No lock is held">
		Take one with <code>pogo_lock_acquire()</code>, or with <code>Cache::lock()</code> on one of pogod's cache
		stores. It shows here until it is released or expires.
	<//>`}var Md="laravel_unique_job:",jg=[[Md,"Unique job"],["laravel-queue-overlap:","Job without overlapping"],["framework/schedule-","Scheduled task"]];function Wg({name:e}){let[t,n]=jg.find(([s])=>e.
includes(s))??[];if(!t)return l`<bdi>${ul(e)}</bdi>`;let o=e.slice(0,e.indexOf(t)+t.length);return l`<bdi><span class="muted">${ul(o)}</span>${ul(e.slice(o.length))}</bdi>
		<a class="tag" href=${Se({prefix:o,from:""})}>${n}</a>`}function ul(e){return e.match(/[^:/\\]*[:/\\]*/g)?.map(t=>l`${t}<wbr />`)}function Bg({origin:e}){if(!e)return l`<span class="muted">Not recorded</span>`;
let{kind:t,name:n,id:o}=e,s=t==="job"?mt(e):t==="schedule"&&T("schedule",{name:n}),r=l`<${Pt} name=${n||o} />`;return l`<div title=${n}>
		<span class="muted">${t==="api"?"API":t[0].toUpperCase()+t.slice(1)} </span>
		${s?l`<a href=${s}>${r}</a>`:r}
	</div>`}var Sd={running:{text:"Still runs",tone:"good",hint:"What took this lock has not ended."},ended:{text:"Has ended",tone:"warn",hint:"It did not release the lock. That may be intended, as for a\
 unique job that waits."},unknown:{text:"Not known if it runs",tone:"calm",hint:"Its node does not answer, or cannot see it: a page of php-fpm, a remote worker, or an HTTP client."}};function Hg({state:e="\
unknown",name:t}){let{text:n,tone:o,hint:s}=Sd[e]??Sd.unknown,r=e==="ended"&&t.includes(Md);return l`<p class="holder-state" title=${s}><${me} tone=${r?"calm":o}>${n}<//></p>`}function zg({lock:{expires_in:e,
tied:t},at:n}){let o=W(n)+(e??0),s=o-Lt()<1?"now":`in ${Ue(o-Lt())}`;return l`${e!==null&&l`<span title=${Ne(o)}>${s}</span>`}
		${e===null&&(t?"with its job":"never")}
		${e!==null&&t&&l`<p class="muted">or with its job</p>`}`}function Vg({lock:{name:e,owner:t,fence:n,holder:o}}){let s=async()=>{let a=await xe("POST","locks/force-release",{name:e,fence:n});return a.
ok?{text:"Released the lock."}:a.fence?{text:"The lock has changed hands, and was not released. Look at its new holder.",bad:!0}:{text:"The lock was free already."}},r=l`<b><bdi>${ul(e)}</bdi></b> is held by <bdi>${t}</bdi>.
		${" "}${o==="ended"?"What took it has ended.":"The holder is not stopped, and is not told."}
		${" "}Others can take the lock at once, so the work that it guards may run twice at the same time.`;return l`<${lt} verb="Release" of=${e} style="small" act=${s} ask=${["Release this lock?",r]} />`}var Ug=["pushed","done","failed","wait_p50","wait_p95","run_p50","run_p95"],Od=({name:e,queue:t})=>e?{name:e}:{queue:t,unnamed:1},Pd=e=>j(fe("history/names",{range:e}),Te*2),Cd=(e,t)=>t?Ze(e.done*60/t):
de,Ed=({done:e,failed:t})=>t?`${Ze(Math.round(t*1e3/(e+t))/10)}%`:de;function Nd(e,t){let n=e?.slower?.find(({name:o,queue:s})=>o===t.name&&s===t.queue);return n?`Slower since the reload: from ${_e(n.
before)} to ${_e(n.after)}`:""}function Rd({params:e,overview:t}){let n=Wn(e),o=Pd(n),s=Ug.find(v=>v===e.order)??"done",r=sn(e),{rows:a=[],other:i=null,seconds:c=0}=o.data??{},f=new Map(a.map(v=>[v,Nd(
o.data,v)])),p=a.filter(v=>os(v.name||v.queue,e.match)).sort((v,M)=>(M[s]??-1)-(v[s]??-1)),h=!e.order&&!!o.data?.slower;h&&p.sort((v,M)=>+!f.get(v)-+!f.get(M)),i&&!e.match&&p.push(i);let m=(v,M,R)=>({
title:v,order:M,style:`number w7 ${R}`,cell:k=>_e(k[M])}),_=[{title:"Name",cell:v=>v===i?l`<span class="muted">All others</span>`:l`<a class="row"
						href=${T("name",{name:v.name,queue:v.name?"":v.queue,range:e.range})}>
					${v.name?l`<${Pt} name=${v.name} />`:l`<span class="muted">Unnamed in </span>${v.queue}`}
				</a>
				${f.get(v)&&l`<p class="remark warn">${f.get(v)}</p>`}`},{title:"Completed",order:"done",style:"number w7",cell:v=>C(v.done)},{title:"A minute",style:"number w6 large",cell:v=>Cd(v,c)},{title:"Fai\
led",order:"failed",style:"number w6",cell:v=>v===i?C(v.failed):l`<${Fn} n=${v.failed} tone="bad" label="failed"
					href=${T("jobs",{state:"failed",...Od(v)})} />`},{title:"Share",style:"number w5 large muted",cell:Ed},m("Wait p50","wait_p50","large"),m("Wait p95","wait_p95","medium"),m("Run p50","run_p50","me\
dium"),m("Run p95","run_p95","small")],y=e.match?"No job has had such a name":`No jobs in the last ${n}`;return l`<${ce} title="Names">
			<${kt} label="Find a name" value=${e.match} />
			<${Bn} range=${n} />
		<//>
		${!t.names&&l`<${X} tone="calm">Jobs get names once all nodes run this version of pogod.<//>`}
		<${q}>
			${!o.data&&l`<${se} of=${o} />`}
			${o.data&&p.length===0&&l`<${ne} title=${y}>
				Push jobs with the option <code>name</code>, and each kind gets a row here.
				Laravel's jobs are named after their class.
			<//>`}
			${p.length>0&&l`
				<${Re} label="Names" columns=${_} order=${h?void 0:s}
					rows=${p.slice(r,r+tt)}
					id=${v=>`${v.queue} ${v.name}`} />
				<${rn} from=${r} total=${p.length} />
			`}
		<//>`}function Ad({params:e}){let{name:t="",queue:n=""}=e,o=Od(e),s=Wn(e),r=_s(s,o),a=no(o),{data:i}=Pd(s),c=i?.rows.find(h=>h.name===t&&(t||h.queue===n)),f=c&&Nd(i,c),p=["Names",T("names",{range:e.
range})];return l`<${ce} title=${t||`Unnamed in ${n}`} above=${p}>
			<a class="button" href=${T("jobs",o)}>Show its jobs</a>
			<${Bn} range=${s} />
		<//>
		${f&&l`<${X} tone="warn">${f}, in the median.<//>`}
		<div class="figures">
			<${Me} label="Completed" value=${c?C(c.done):de}
				note="${c&&i?Cd(c,i.seconds):0} a minute"
				href=${T("jobs",{state:"completed",...o})} />
			<${Me} label="Failed" value=${c?C(c.failed):de}
				note=${c?.failed?`${Ed(c)} of those that ended`:`in the last ${s}`}
				tone=${c?.failed?"bad":void 0} href=${T("jobs",{state:"failed",...o})} />
			<${Me} label="Wait p50" value=${_e(c?.wait_p50??null)} note="half start sooner" />
			<${Me} label="Wait p95" value=${_e(c?.wait_p95??null)} note="1 in 20 waits longer" />
			<${Me} label="Run p50" value=${_e(c?.run_p50??null)} note="half are quicker" />
			<${Me} label="Run p95" value=${_e(c?.run_p95??null)} note="1 in 20 runs longer" />
		</div>
		<${ws} history=${r} backlog=${!1} />
		<${ys} history=${r} />
		<${oo} polled=${a} filter=${o} />`}function Ld(e){return(e?`last backup ${Ue(e.age_seconds)} ago`:"no backup yet").replaceAll(" ","\xA0")}function*Fd(e){e?.overdue&&(yield{tone:"warn",href:T("schedules"),text:`The last good backup is ${Ue(
e.age_seconds)} old.`,advice:"See whether its schedule fails, is paused or was removed."})}var Gg={piled_up:"Rows pile up",unswept:"Nobody sweeps it"};function qd({list:e}){if(!e?.total)return null;let{outboxes:t,total:n}=e;return l`<${q} title=${n===1?"Outbox":"Outboxes"} aside="Jobs that wait in a database">
		<ul class="outboxes">${t.map(o=>l`<${Jg} key=${o.name} outbox=${o} />`)}</ul>
		${n>t.length&&l`<footer>
			<span>${C(t.length)} of ${C(n)}. <code>pogod outbox ls</code> lists all.</span>
		</footer>`}
	<//>`}function Jg({outbox:e}){let{name:t,waiting:n,refused:o,refusal:s,oldest_age:r,swept_ago:a,stale:i,receipts:c,trouble:f}=e,p=[[i?"Were waiting":"Waiting",a===null?de:C(n)],["Refused",a===null?de:
C(o)],["Oldest row",r===null?de:Ue(r)],["Receipts",C(c)]];return l`<li>
		<div>
			<div class="name">
				<bdi>${t}</bdi>
				${f&&l`<${me} tone="warn">${Gg[f]??f}<//>`}
			</div>
			<p class="muted"><${Qg} outbox=${e} /></p>
		</div>
		<dl>${p.map(([h,m])=>l`<div><dt>${h}</dt><dd>${m}</dd></div>`)}</dl>
		${s&&l`<p class="refusal"><span class="muted">Refused:</span> <bdi>${s}</bdi></p>`}
	</li>`}function Qg({outbox:{swept_ago:e,stale:t,sweeper:n}}){return e===null?l`<b>Never swept</b>`:t?l`<b>Not swept for ${Ue(e)}</b>, last by <bdi>${n}</bdi>`:l`Swept ${Ue(e)} ago by <bdi>${n}</bdi>`}
function*Dd(e){for(let{name:t,problem:n,advice:o}of e?.outboxes??[])n&&(yield{tone:"warn",text:`Outbox ${t}: ${n}.`,advice:$e(o)})}var Kg=[["reload","Since reload"],["1h","Hour"],["24h","Day"],["168h","Week"]],Yg=["failed","requests","p50","p95"],Id=5;function jd({params:e}){let{since:t="1h",route:n=""}=e,o=j(fe("pages",{since:t,
route:n}),["reload","1h"].includes(t)?ye:rt),{data:s}=o,r=n?["Pages",T("pages",{since:e.since})]:void 0,a=l`<${ce} title=${n||"Pages"} above=${r}>
		${!n&&l`<${kt} label="Find a route" value=${e.match} />`}
		<${Zn} label="Time range" options=${Kg} param="since" value=${t} />
	<//>`;return s?l`${a}
		${s.missing.map(({node:i,reason:c})=>l`<${X} tone="warn">
			<b>The pages of node ${i} are missing.</b> ${$e(c)}
		<//>`)}
		<${Vd} sums=${s.total} label="Requests" note="since ${Ne(W(s.since))}" />
		<${Zg} pages=${s} params=${e} />
		${s.errors.length>0&&l`<${Xg} errors=${s.errors.filter(i=>Hd(i,e))} />`}
		<${tb} range=${eb(s.since)} route=${n} />
		${s.nodes.length+s.missing.length>1&&l`<${nb} nodes=${s.nodes} />`}`:l`${a}<${se} of=${o} />`}function Wd({pages:e}){if(e.requests===0&&e.failed_since_reload===0)return null;let t=e.missing.length>0?
`${U(e.missing.length,"node is","nodes are")} missing`:`in the last ${e.seconds/60} minutes`;return l`<${Vd} sums=${e} label="Pages" note=${t} href=${T("pages")} />`}function*Bd({seconds:e,requests:t,
failed:n,failing:o,failed_since_reload:s,worst:r,missing:a}){let i=T("pages",{since:"reload"}),c=`in the last ${e/60} minutes`;if(o>0){let f=o<n?C(o):"All";yield{tone:n>=t/20?"bad":"warn",href:i,text:`${C(
n)} of ${U(t,"page")} failed ${c}.`,advice:`${f} of them since the last reload${r?`, most often ${ci(r)}`:""}.`}}else if(s>0){let f=`${U(s,"page has","pages have")} failed since the last reload.`;yield{
tone:"calm",href:i,text:f,advice:`None has ${c}.`}}else if(n>0){let f=`${U(n,"page")} failed ${c}.`;yield{tone:"calm",href:T("pages"),text:f,advice:"None has since the last reload."}}if(a.length>0){let f=`\
The pages of ${U(a.length,"node")} are not counted here.`;yield{tone:"calm",href:T("pages"),text:f,advice:$e(a[0].reason)}}}var ci=({method:e,route:t})=>`${e} ${t}`,Hd=(e,t)=>os(ci(e),t.match),zd=({failed:e,
requests:t})=>e?yo(e/t):de;function Vd({sums:e,label:t,note:n,href:o}){return l`<div class="figures four">
		<${Me} label=${t} value=${C(e.requests)} note=${n} href=${o} />
		<${Me} label="Failed pages" value=${C(e.failed)} tone=${e.failed?"bad":void 0}
			note=${e.failed?`${zd(e)} of them`:"no 5xx"} href=${o} />
		<${Me} label="Page time p50" value=${_e(e.p50)} note="half are quicker" href=${o} />
		<${Me} label="Page time p95" value=${_e(e.p95)} note="1 in 20 takes longer" href=${o} />
	</div>`}var Ud=[{title:"Requests",order:"requests",style:"number w6 small",cell:e=>C(e.requests)},{title:"Failed",order:"failed",style:"number w6",cell:({failed:e})=>e?l`<b class="bad">${C(e)}</b>`:l`<span class="faint">0</span>`},
{title:"Share",style:"number w5 medium muted",cell:zd},{title:"p50",order:"p50",style:"number w6 medium",cell:e=>_e(e.p50)},{title:"p95",order:"p95",style:"number w6",cell:e=>_e(e.p95)}];function Gd({
route:e}){return l`<a class="row route" href=${Se({route:e.route,match:"",from:""})}>
		<span class="muted">${e.method}</span> <bdi>${e.route}</bdi>
	</a>`}function Zg({pages:{routes:e,other:t},params:n}){let o=Yg.find(i=>i===n.order)??"failed",s=sn(n),r=e.filter(i=>Hd(i,n)).sort((i,c)=>(c[o]??-1)-(i[o]??-1));t&&!n.match&&r.push({...t,method:"",route:"",
guessed:!1});let a=[{title:"Route",cell:i=>i.route?l`<${Gd} route=${i} />`:l`<span class="muted">All others</span>`},...Ud];return l`<${q}>
		${r.length===0&&l`<${ne} title=${n.match?"No such route":"No pages in this time"}>
			Each request that PHP answers is counted here. Static files and WebSockets are not.
		<//>`}
		${r.length>0&&l`
			<${Re} label="Routes" columns=${a} order=${o} rows=${r.slice(s,s+tt)}
				id=${i=>`${i.guessed} ${ci(i)}`} />
			<${rn} from=${s} total=${r.length} />
		`}
		${r.some(i=>i.guessed)&&l`<footer>
			<p>Some routes are guessed from paths. A page names its own with <code>pogo_page_route()</code>.</p>
		</footer>`}
	<//>`}function Xg({errors:e}){let[t,n]=V(!1),o=we(null),s=we(e);if(ns(o.current)||(s.current=e),e.length===0)return null;let r=e.length>Id&&l`<button class="link" onClick=${()=>n(!t)}>
		${t?"Show fewer":`Show all ${C(e.length)}`}
	</button>`;return l`<${q} title="Latest errors" aside=${r}>
		<ul class="page-errors" ref=${o}>
			${(t?s.current:s.current.slice(0,Id)).map(a=>l`<li>
				<div>
					<${me} tone="bad">${a.status}${a.status<500&&", cut off"}<//>
					<${Gd} route=${a} />
					<span class="muted"><${pe} at=${a.at} /> on <bdi>${a.node}</bdi></span>
				</div>
				<p class=${a.message?"":"muted"}>${a.message||"The page gave no reason."}</p>
			</li>`)}
		</ul>
	<//>`}function eb(e){let t=(Lt()-W(e))/3600;return t>24.5?"week":t>1.05?"day":"hour"}function tb({range:e,route:t}){let n=j(fe("history/pages",{range:e,route:t}),e==="hour"?Te*2:rt),{data:o}=n,s=st(()=>o&&
si(o,o.requests),[o]);if(!o||!s)return l`<div class="plots absent"><${se} of=${n} /></div>`;let r={times:s.times,marks:o.marks},a=[{label:"Requests",colour:"accent",values:s.perMinute(o.requests),filled:!0},
{label:"Failed",colour:"bad",values:s.perMinute(o.failed)}],i=[{label:"p95",colour:"faint",values:s.cut(o.p95)},{label:"p50",colour:"accent",values:s.cut(o.p50)}];return l`<div class="plots">
		<${Mn} ...${r} title="Pages a minute" lines=${a} format=${Ze} tick=${Rn} />
		<${Mn} ...${r} title="Page time" lines=${i} format=${_e} tick=${_e} log />
	</div>`}function nb({nodes:e}){let t=[{title:"Node",cell:n=>l`<bdi>${n.node}</bdi>`},{title:"Since",style:"number w8 large muted",cell:n=>l`<${pe} at=${n.since} />`},...Ud.map(n=>({...n,order:void 0}))];
return l`<${q} title="By node">
		<${Re} label="Pages by node" columns=${t} rows=${e}
			id=${n=>n.node} />
	<//>`}var Lo=e=>e.remote_workers?.total??0;function Jd({params:e,progressOf:t}){let n=sn(e),o=fe("remote-workers",{match:e.match,limit:tt,offset:n||""}),s=j(o,ye),{data:r}=s;return l`<${q} title="Remote workers" aside=${r&&
`${C(r.running)} of ${C(r.total)} busy`}>
		${!r&&l`<${se} of=${s} />`}
		${r?.incomplete&&l`<${X} tone="warn">
			Workers without a job may be missing: a node has not reported all of them.
		<//>`}
		${r?.total===0&&l`<${ne} title="No remote worker${e.match?" has such a name":""}">
			One is listed while it holds a job, and for 30 seconds after its last poll.
		<//>`}
		${!!r?.total&&l`
			<${ob} workers=${r.workers} progressOf=${t} />
			<${rn} from=${n} total=${r.total} />
		`}
	<//>`}function ob({workers:e,progressOf:t}){let n=[{title:"Worker and queues",style:"remote-worker",cell:({worker:{name:r,queues:a}})=>l`<bdi>${r}</bdi>
				<p class="muted" title=${a.join(", ")}>${a.join(", ")}</p>`},{title:"Job",cell:r=>l`<${sb} ...${r} progressOf=${t} />`},{title:"Running",style:"number w6 small",cell:({job:r})=>r&&pt(r.since)},{title:"\
Times out",style:"number w8 medium",cell:({job:r})=>r&&l`<${pe} at=${r.lease_ends_at} />`},et()&&{title:"Actions",style:"buttons w7",cell:({worker:r,job:a})=>a&&l`<${Dr} job=${a} worker=${r.name} inRow />`}],
o=r=>r.jobs.length?r.jobs.map(a=>({worker:r,job:a})):[{worker:r}],s=({worker:r,job:a})=>`${a?r.jobs.indexOf(a):0} ${r.name}`;return l`<${Re} label="Remote workers" columns=${n} rows=${e.flatMap(o)} id=${s} />`}
function sb({worker:e,job:t,progressOf:n}){if(!t)return l`None<p class="muted">polled <${pe} at=${e.polled_at} /></p>`;let o=t===e.jobs.at(-1)?e.job_count-e.jobs.length:0;return l`<a href=${mt(t)}>${t.
name?l`<${Pt} name=${t.name} />`:t.id}</a>
		<p class="muted">
			of ${t.queue}${t.attempt>1&&`, attempt ${t.attempt}`}
			${o>0&&`, and ${U(o,"more job")}`}
		</p>
		<${Xn} of=${n(t)} running />`}var Qd={running:["Running","accent"],ok:["Succeeded","good"],failed:["Failed","bad"],cut_off:["Cut off","bad"],unknown:["Result unknown","calm"]},Kd=({id:e})=>T("scheduled-task",{id:e});function Yd({task:e}){
return e.paused?l`<${me} tone="warn">Paused<//>`:e.hanging_since?l`<${me} tone="bad">Hanging<//>`:e.failing_since?l`<${me} tone="bad">Failing<//>`:e.stayed_out_at&&l`<${me} tone="bad">Overdue<//>`}function rb({
task:{last_run:e,skipped_at:t}}){if(t&&(!e||e.ended_at&&W(t)>W(e.started_at)))return l`Skipped<p class="muted"><${pe} at=${t} /></p>`;if(!e)return l`<span class="faint">${de}</span>`;let[n,o]=Qd[e.outcome];
return l`<span class=${o}>${n}</span><p class="muted"><${pe} at=${e.started_at} /></p>`}var lb=[{title:"Task",cell:e=>l`<div class="with-badge">
				<a class="row" href=${Kd(e)}><${Pt} name=${e.name} /></a>
				<${Yd} task=${e} />
			</div>
			<p class="arguments"><bdi>${e.rule}</bdi></p>
			${e.problem&&l`<p class="arguments"><bdi class="bad">${e.problem}</bdi></p>`}`},{title:"Last run",style:"w8 medium",cell:e=>l`<${rb} task=${e} />`},{title:"Took",style:"number w6 large",cell:({last_run:e})=>e?.
ended_at?_e(e.duration_ms/1e3):de},{title:"Next",style:"number w8",cell:({next_at:e})=>e&&W(e)<=Lt()?"due":l`<${pe} at=${e} />`}];function ui({schedule:e,params:t}){let n=sn({from:t["tasks-from"]??""}),
o={schedule:e,match:t.task,limit:tt,offset:n||""},s=j(fe("scheduled-tasks",o),Te),r=s.data;if(!s.problem&&!r?.total&&!t.task)return null;let a=l`<${kt} label="Find a task" param="task" page="tasks-from" value=${t.
task} />`;return l`<${q} title="Scheduled tasks" aside=${a}>
		${!r&&l`<${se} of=${s} />`}
		${r?.total===0&&l`<${ne} title="No scheduled task has such a name" />`}
		${!!r?.total&&l`
			<${Re} label="Scheduled tasks" columns=${lb} rows=${r.tasks}
				id=${i=>i.id} />
			<${rn} from=${n} total=${r.total} param="tasks-from" />
		`}
		${r?.full&&l`<footer>
			<span class="warn">pogod lists no more tasks than these. Further ones run, but are not watched.</span>
		</footer>`}
	<//>`}function Zd({params:{id:e=""}}){let t=j(ae("scheduled-tasks",e),ye*2);if(!t.data||t.problem?.status===404)return l`<${ce} title="Scheduled task" above=${["Schedules",T("schedules")]} />
			<${se} of=${t} />`;let{task:n,runs:o}=t.data,s=T("schedule",{name:n.schedule}),r=n.schedule.startsWith("remote/"),a=[["What",n.detail&&l`<code><bdi>${n.detail}</bdi></code>`],["Rule",l`<code><bdi>${n.
rule}</bdi></code>`],["Next",n.next_at&&`${Ne(W(n.next_at))}, ${An(n.next_at)}`],["Schedule",r?n.schedule:l`<a href=${s}>${n.schedule}</a>`],["Runs",C(n.runs)],["Failed",n.failed>0&&C(n.failed)],["Han\
ging since",n.hanging_since&&Ne(W(n.hanging_since))],["Failing since",n.failing_since&&Ne(W(n.failing_since))],["Last skipped",n.skipped_at&&`${An(n.skipped_at)}: ${n.skip_reason}`]],i=o.find(c=>c.error)??
o.find(c=>c.ended_at);return l`<${ce} title=${n.name} above=${["Schedules",T("schedules")]}
			badge=${l`<${Yd} task=${n} />`}>
			<${ab} task=${n} />
		<//>
		${n.stayed_out_at&&l`<${X} tone="bad">
			<b>It is overdue: it was due at ${Ne(W(n.stayed_out_at))}, and has not run.</b>${" "}
			${r?"Check that its scheduler runs, and reaches pogod.":l`<a href=${s}>The runs of its schedule</a> may show why.`}
		<//>`}
		<div class="job">
			<${q} title="Runs">
				${o.length===0&&l`<${ne} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${o.length>0&&l`<ol class="timeline">
					${o.map(c=>l`<${ib} key=${c.started_at} run=${c} open=${c===i} />`)}
				</ol>`}
			<//>
			<div class="stack">
				<${q} title="Details"><${Jt} rows=${a} /><//>
			</div>
		</div>`}function ab({task:e}){return l`<${lt} verb="Forget" act=${async()=>(await xe("DELETE",ae("scheduled-tasks",e.id)),Yn(T("schedules")),{text:`Forgot ${e.name}.`})} ask=${["Forget the runs of t\
his task?","That ends its notice. The task goes on running, and is listed again without its earlier runs.","Keep them"]} />`}function ib({run:e,open:t}){let[n,o]=Qd[e.outcome];return l`<li class="event-${o}">
		<header>
			<h3>${n} <span class="muted">${e.ended_at&&`after ${_e(e.duration_ms/1e3)}`}</span></h3>
			<span class="muted">${Ne(W(e.started_at))}</span>
		</header>
		<${Oo} text=${e.error} open=${t} />
		<${Gs} text=${e.output} open=${t} />
	</li>`}function cb(e){return e.hanging_since?["hangs",`A run began ${An(e.hanging_since)}, and has not ended.`]:e.failing_since?["is failing",e.problem]:["is overdue",`It was due ${An(e.stayed_out_at??
"")}.`]}function*Xd(e){let{first:t=[],total:n=0}=e??{};for(let o of t){let[s,r]=cb(o);yield{tone:"warn",href:Kd(o),text:`The scheduled task \u201C${o.name}\u201D ${s}.`,advice:r}}if(n>t.length){let o=`${U(
n-t.length,"more scheduled task has","more scheduled tasks have")} trouble.`;yield{tone:"warn",href:T("schedules"),text:o}}}var ub=4;function tm({overview:e}){let t=j("doctor",rt),n=j("notices",rt),[o,s]=V(!1),r=mb(e,n.data?.open??[],t.data?.findings??[]),a=r.filter(({tone:_})=>_!=="calm"),i=Math.min(Math.max(a.length,2),ub),
c=a[0]?.tone??"good",f=a.length?`${U(a.length,"thing needs","things need")} attention`:"All is well",p=U(e.nodes.total,"node"),h=U(e.queues.total,"queue"),m=(o?r:r.slice(0,i)).map(({tone:_,text:y,advice:v,
href:M})=>l`<li class=${_}>
		<p>${M?l`<a href=${M}>${y}</a>`:l`<b>${y}</b>`} <span class="muted">${v}</span></p>
	</li>`);return l`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${c}><${jt} name=${c} />${f}</h2>
			<div class="aside">${p} · ${h} · ${fb(e)} · ${Ld(e.backup)}</div>
		</header>
		${r.length>0&&l`<ul>${m}</ul>`}
		${r.length>i&&l`<footer>
			<button class="link" onClick=${()=>s(!o)}>
				${o?"Show fewer":db(a.length-i,r.length-Math.max(a.length,i))}
			</button>
		</footer>`}
	</section>`}function fb(e){let t=U(e.processes.total,"worker process","worker processes");if(Lo(e)===0)return t;let n=U(Lo(e),"remote worker");return e.processes.total>0?`${t} \xB7 ${n}`:n}function db(e,t){
return`Show ${[e>0&&`${e} more`,t>0&&U(t,"hint")].filter(Boolean).join(", and ")}`}function mb(e,t,n){let o=[...pb(e),...Fd(e.backup),...Dd(e.outboxes),...Xd(e.troubled_tasks),...hb(e,t),...$b(e.notes,
n)],s=["bad","warn","calm"];return[...Bd(e.pages),...o].sort((r,a)=>s.indexOf(r.tone)-s.indexOf(a.tone))}function*pb({nodes:e,ready:t,reason:n,names:o}){let s=T("cluster");e.leader?t||(yield{tone:"bad",
href:s,text:"This node is not ready.",advice:$e(n)}):yield{tone:"bad",href:s,text:"The cluster has no leader.",advice:"Nothing can change until most of its voting nodes are up."};let r=e.leader?"The o\
thers go on without it. Start it again, or replace it.":"Start it again.";for(let a of e.down)yield{tone:"bad",href:s,text:`Node ${a} is down.`,advice:r};for(let a of o?e.silent:[])yield{tone:"warn",href:s,
text:`Node ${a} does not answer.`,advice:"It may hang, or be overloaded."}}function*hb({unserved:e,schedules:t,queues:n,jobs:o},s){for(let r of e)yield{tone:"warn",href:T("queue",{name:r}),text:`No wo\
rker takes the jobs of ${r}.`,advice:"Add the queue to a [[worker]] and reload the configuration, or start a remote worker for it."};for(let r of t.failing)yield{tone:"warn",href:T("schedule",{name:r}),
text:`The schedule ${r} is failing.`,advice:"Its runs show why."};for(let r of t.paused_names)yield{tone:"warn",href:T("schedule",{name:r}),text:`The schedule ${r} is paused.`,advice:"It starts no run\
 until you resume it."};for(let{kind:r,subject:a,text:i}of s){let c={tone:"warn",text:$e(i)};if(r==="wait"&&!e.includes(a)){let f=n.limited.find(({queue:p})=>p===a);yield{...c,href:T(a?"queue":"queues",
{name:a}),advice:f?`Its jobs wait for ${eo(f.waits_for)}, so more processes would not help.`:"Give it more processes or remote workers, or look for slow jobs."}}else if(r==="failures")yield{...c,href:T(
"jobs",{state:"failed",queue:a}),advice:o.failed?"Mend the cause, then retry them.":"None of them is left."};else if(r==="remote_job_silent")yield{...c,href:T("workers"),advice:"Otherwise a job stays \
reserved until its lease ends."};else if(r==="schedule_missed"){let f=T(a?"schedule":"schedules",{name:a}),h=(a?t.missed.includes(a):t.missed.length>0)?"Back-fill it, if that work is still needed.":"I\
t goes on with its next run.";yield{...c,href:f,advice:h}}}if(o.failed>0){let r=`${U(o.failed,"job has","jobs have")} failed.`;yield{tone:"warn",href:T("jobs",{state:"failed"}),text:r,advice:"Look at \
the reasons, then retry or delete."}}if(n.paused_total===1){let[r]=n.paused;yield{tone:"calm",href:T("queue",{name:r}),text:`The queue ${r} is paused.`,advice:"Its jobs wait until you resume it."}}else if(n.
paused_total>1){let r=n.paused.join(", ")+(n.paused_total>n.paused.length?", \u2026":".");yield{tone:"calm",href:T("queues"),text:`${U(n.paused_total,"queue")} are paused:`,advice:r}}}var em=/^(?:member .* cannot be reached|process \d+ is not ready|no worker |\w+ outbox(?:es)? ha)/;
function*$b(e,t){for(let{check:n,level:o,text:s,advice:r}of t)if(!(o==="ok"||/^queues?\b/.test(n)||n==="failed pages")&&!(em.test(s)||r==="do what the line says"))if(n==="node"){let a=s.startsWith("da\
emon ")?T("workers"):void 0;yield{tone:o==="problem"?"bad":"warn",href:a,text:$e(s),advice:$e(r)}}else{let a=`${n[0].toUpperCase()}${n.slice(1)}:`;yield{tone:o==="problem"?"bad":"calm",text:a,advice:`${s}\
. ${$e(r)}`}}for(let n of e.filter(o=>!em.test(o))){let[,o=n,s=""]=/^(.{12,}?)[:.] (.*)$/s.exec(n)??[];t.some(r=>r.text.startsWith(o)&&r.text!==n)||(yield{tone:"warn",text:$e(o),advice:$e(s)})}}function nm({params:e,overview:t}){let n=Wn(e),o=_s(n),s=j(n==="hour"?"":"history?range=hour",ye*5),r=o.data?.step===10?o.data:s.data,a=j("queues?order=load&limit=6",ye*2),i=no({}),{jobs:c,oldest:f}=t;
return l`<${ce} title="Overview"><${Bn} range=${n} /><//>
		<${tm} overview=${t} />
		<div class="figures">
			<${Me} label="Pushed" value=${Ze(ll(r,"pushed"))}
				note="jobs a minute" href=${T("names")} />
			<${Me} label="Completed" value=${Ze(ll(r,"done"))}
				note="jobs a minute" href=${T("jobs",{state:"completed"})} />
			<${Me} label="Ready" value=${C(c.ready)}
				note="and ${C(c.delayed)} delayed" href=${T("jobs",{state:"ready"})} />
			<${Me} label="Oldest wait" value=${f?pt(f.since):de}
				note=${f?`in ${f.queue}`:c.ready?"all are paused or parked":"no job waits"}
				href=${f?T("queue",{name:f.queue}):T("queues")} />
			<${Me} label="Reserved" value=${C(c.reserved)}
				note="on ${gb(t)}" href=${T("workers")} />
			<${Me} label="Failed" value=${C(c.failed)} tone=${c.failed?"bad":void 0}
				note="${Ze(ll(r,"failed"))} more a minute" href=${T("jobs",{state:"failed"})} />
		</div>
		<${Wd} pages=${t.pages} />
		<${qd} list=${t.outboxes} />
		<${ws} history=${o} />
		<div class="halves">
			<${oo} polled=${i} />
			<${q} title="Fullest queues" aside=${l`<a href=${T("queues")}>All queues</a>`}>
				${!a.data&&l`<${se} of=${a} />`}
				${a.data?.total===0&&l`<${li} />`}
				${!!a.data?.total&&l`
					<${ai} queues=${a.data.queues} unserved=${t.unserved} brief />
				`}
			<//>
		</div>
		<${ys} history=${o} />`}function gb(e){let t=U(e.processes.total,"process","processes"),n=Lo(e);return n===0?t:e.processes.total>0?`${t}, ${C(n)} remote`:U(n,"remote worker")}function om({schedule:{name:e,backfill_from:t,missed_reason:n}}){let{data:o}=j(t?ae("schedules",e,"missed"):"",Te),[s,r]=[o?.slots[0],o?.slots.at(-1)];if(!o||!s||!r)return null;let a=U(o.slots.length,
"run"),i=s===r?`of ${Ne(W(s))}`:`from ${Ne(W(s))} to ${Ne(W(r))}`,c=async()=>{let{ids:h}=await xe("POST",fe(ae("schedules",e,"backfill-missed"),{from:s,to:r}));return{text:`Pushed ${U(h.length,"job")}\
 of ${e}.`}},f=[`Back-fill ${a} of ${e}?`,`Each run ${i} is pushed now, the oldest first.`,"Cancel"],p=l`<${lt} verb="Back-fill ${a}" act=${c} ask=${f} style="primary" />`;return l`<${q} title="Missed runs" aside=${et()&&
p}>
		<p class="inside">
			${o.more?"The first ":""}${a} ${i} did not take place: ${n}.${" "}
			<span class="muted">Back-fill only if that work is still needed.</span>
		</p>
	<//>`}var sm=new Map([["ok",["Succeeded","good"]],["failed",["Failed","bad"]],["running",["Running","accent"]],["waiting",["Waiting","calm"]],["stopped",["Stopped","warn"]],["deleted",["Deleted","warn"]]]);
function rm({cron:e,every:t,at:n,timezone:o}){return t?`every ${t.replace(/(?<=[hm])0[ms]/g,"")}`:e?`${e} (${o})`:`once, at ${n} (${o})`}var lm=e=>!!(e.failing_since||e.refused||e.uncomputable),fi=e=>lm(
e)||e.troubled_tasks>0;function am({schedule:e}){return e.paused?l`<${me} tone="warn">Paused<//>`:lm(e)?l`<${me} tone="bad">Failing<//>`:fi(e)&&l`<${me} tone="bad">${U(e.troubled_tasks,"task")} in trouble<//>`}
function im({schedule:{name:e,queue:t,paused:n},style:o}){return l`<${lt} verb="Run now" of=${e} act=${async()=>{let{id:r}=await xe("POST",ae("schedules",e,"run"));return{text:`Pushed the job of ${e}.`,
href:mt({queue:t,id:r})}}} style=${o??"primary"} />
		<${Fs} kind="schedules" name=${e} paused=${n} style=${o} />`}function cm({upcoming:e,name:t}){let n=e?.schedules.find(r=>r.name===t);if(!e||!n)return null;let o=`${n.more?"At least ":""}${U(n.count,
"run")} in the next 24 hours`,s=[...n.quarters].map((r,a)=>r==="1"?`M${a} 0h1v1h-1z`:"").join("");return l`<svg class="day" viewBox="0 0 96 1" preserveAspectRatio="none" role="img" aria-label=${o}>
		<title>${o}</title>
		<path d=${s} />
	</svg>`}function um({upcoming:e}){let t=e?[32,64].map(n=>`${As(e.from+n*e.step)} ${Tr()}`):[];return l`<span class="hours">${["Now",...t,"+24 h"].map(n=>l`<span>${n}</span>`)}</span>`}function fm({params:e}){
let t=j("schedules",Te),n=j("schedules/upcoming",rt*4),o=sn(e),s=(t.data?.schedules??[]).filter(c=>os(c.name,e.match)).sort((c,f)=>Number(fi(f)||f.paused)-Number(fi(c)||c.paused)),a=[{title:"Schedule",
cell:c=>l`<div class="with-badge">
					<a class="row" href=${T("schedule",{name:c.name})}>${c.name}</a>
					<${am} schedule=${c} />
				</div>
				<p class="arguments">${rm(c)}</p>`},{title:"Last run",style:"w8 large",cell:({last_run:c})=>{let[f,p]=sm.get(c?.outcome??"")??[de,"faint"];return l`<span class=${p}>${f}</span>
			${c&&l`<p class="muted"><${pe} at=${c.ended_at} /></p>`}`}},{title:"Next",style:"number w8",cell:c=>l`<${pe} at=${c.next_at} />`},{title:l`<${um} upcoming=${n.data} />`,style:"quarter medium",cell:c=>l`<${cm} upcoming=${n.
data} name=${c.name} />`},et()&&{title:"Actions",style:"buttons w11 medium",cell:c=>l`<${im} schedule=${c} style="small" />`}],i=e.match?"No schedule has such a name":"No schedules yet";return l`<${ce} title="Schedules"><${kt} label="Find a schedule" value=${e.
match} /><//>
		<${q}>
			${!t.data&&l`<${se} of=${t} />`}
			${t.data&&s.length===0&&l`<${ne} title=${i}>
				Add a <code>[[schedule]]</code> to pogod.toml, and run <code>pogod config reload</code>.
			<//>`}
			${s.length>0&&l`
				<${Re} label="Schedules" columns=${a} rows=${s.slice(o,o+tt)}
					id=${c=>c.name} />
				<${rn} from=${o} total=${s.length} />
			`}
		<//>
		<${ui} params=${e} />`}function dm({params:e}){let{name:t=""}=e,n=j("schedules",Te),o=j(ae("schedules",t,"history"),ye*2),s=j(`${ae("schedules",t,"next")}?limit=5`,Te),r=j("schedules/upcoming",rt*4),
a=ss(),i=n.data?.schedules.find(_=>_.name===t),c=i&&l`<${am} schedule=${i} />`,f=l`<${ce} title=${t} above=${["Schedules",T("schedules")]} badge=${c}>
		${i&&l`<${im} schedule=${i} />`}
	<//>`;if(!i)return l`${f}<${se} of=${n.data?o:n} />`;let p=o.data?.runs,h=[["Rule",l`<code>${rm(i)}</code>`],["Queue",l`<a href=${T("jobs",{queue:i.queue})}>${i.queue}</a>`],["Fired",C(i.fired)],["Fa\
iled",i.failed>0&&C(i.failed)],["Failing since",i.failing_since&&Ne(W(i.failing_since))],["Skipped",i.skipped>0&&`${C(i.skipped)}, because a run was not over`],["Missed",i.last_missed_at&&`${C(i.missed)}\
, the last ${An(i.last_missed_at)}: ${i.missed_reason}`]],m=s.data?.next.map(_=>[Ne(W(_)),l`<${pe} at=${_} />`])??[];return l`${f}
		${(i.refused||i.uncomputable)&&l`<${X} tone="bad">${$e(i.refused||i.uncomputable)}<//>`}
		${i.paused&&l`<${X} tone="warn"><b>This schedule is paused.</b> It starts no run.<//>`}
		<${om} schedule=${i} />
		${i.tasks>0&&l`<${ui} schedule=${t} params=${e} />`}
		<div class="job">
			<${q} title="Runs">
				${!p&&l`<${se} of=${o} />`}
				${p?.length===0&&l`<${ne} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${!!p?.length&&l`<ol class="timeline">
					${p.map((_,y)=>l`
						<${bb} key=${_.job} run=${_} queue=${i.queue} nameOf=${a} open=${y===0} />
					`)}
				</ol>`}
			<//>
			<div class="stack">
				<${q} title="Details"><${Jt} rows=${h} /><//>
				<${q} title="The next 24 hours">
					<div class="inside">
						<${cm} upcoming=${r.data} name=${t} />
						<${um} upcoming=${r.data} />
					</div>
					<${Jt} rows=${m} />
					${s.data?.next.length===0&&l`<${ne} title="No further run">
						${i.paused&&"Resume the schedule, and it runs again."}
					<//>`}
				<//>
			</div>
		</div>`}function bb({run:e,queue:t,open:n,nameOf:o}){let[s,r]=sm.get(e.outcome)??[e.outcome,"calm"],a=e.started_at??e.slot,i=[e.ended_at&&`after ${_e(e.duration_ms/1e3)}`,e.node&&`on ${o(e.node)}`,e.
attempts>1&&`at attempt ${e.attempts}`];return l`<li class="event-${r}">
		<header>
			<h3>
				<a class="row" href=${mt({queue:t,id:e.job})}>${s}</a>${" "}
				<span class="muted">${i.filter(Boolean).join(" ")}</span>
			</h3>
			${a&&l`<span class="muted">${Ne(W(a))}</span>`}
		</header>
		${e.outcome!=="ok"&&l`<${Oo} text=${e.reason||e.cut_off} open=${n} />`}
		<${Gs} text=${e.output} open=${n} />
	</li>`}var di=`pogod wanted ${location.pathname}`,_b=10*6e4;function wb(e){xo(t=>t.setItem(di,`${Date.now()} ${e}`))}function yb(){let[,e,t=""]=/^(\d+) (.*)$/.exec(xo(n=>n.getItem(di))??"")??[];return xo(n=>n.
removeItem(di)),Date.now()-Number(e)<_b?t:""}function mm({address:{view:e,params:t},onDone:n}){let[o,s]=V({busy:!1,refusal:""});async function r(i){s({busy:!0,refusal:""});try{await bc(i),await n();let c=yb();
e==="sign-in"&&wo(t.view?`#/${t.view}`:c||T(""))}catch(c){s({busy:!1,refusal:$e(it(c).message)})}}We(()=>{e!=="sign-in"&&wb(T(e,t))},[e,t]),We(()=>{e!=="sign-in"||!t.code||(wo(T("sign-in",{view:t.view})),
r({code:t.code}))},[t.code]);function a(i){i.preventDefault();let c=new FormData(i.target).get("token");o.busy||r({token:String(c).trim()})}return l`<main class="alone" aria-busy=${o.busy}>
		<img src=${sa} alt="" width="36" height="36" />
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
		${Sr()&&!o.busy&&l`<p><a href=${T("")}>Go on as ${Ve.name}</a></p>`}
	</main>`}var Hn=(...e)=>Object.fromEntries(e.map(t=>[t,null]));function vb({view:e,params:t}){return new Map([["pages",Hn("since","route","match","order","from")],["jobs",Cu],["queues",Hn("match","order","from")],
["names",Hn("match","order","from","range")],["name",Hn(t.name?"name":"queue","range")],["batches",Hn("match","from")],["schedules",Hn("match","from","task","tasks-from")],["workers",Hn("match","from",
"range")],["locks",Hn("prefix","from")],["channels",Hn("app","match")]]).get(e)}function kb(e){let t=vb(e);if(!t)return;let n=new URLSearchParams(/\?(.*)$/.exec(location.hash)?.[1]);for(let[o,s]of Object.
entries(e.params)){if(!Object.hasOwn(t,o))return{name:o,why:`is none of ${Object.keys(t).join(", ")}`};if(n.getAll(o).length>1)return{name:o,why:"is given more than once"};if(s==="")return{name:o,why:"\
is empty"};let r=t[o];if(r&&!r.includes(s))return{name:o,why:`must be ${r.join(" or ")}`}}}function pm({address:e,children:t}){let n=kb(e);return n?l`<${ce} title="Not understood" />
		<${q}><${ne} title="This address has a filter that is not understood">
			<code><bdi>${n.name}</bdi></code> ${n.why}. Mend the address,${" "}
			<a href=${Se({[n.name]:""})}>leave this filter out</a>, or${" "}
			<a href=${T("")}>begin at the overview</a>.
		<//><//>`:t}var xb=[{title:"Daemon",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Last exit",style:"medium muted",cell:e=>e.last_exit?gm(e):de},{title:"State",style:"w7",cell:Tb},{title:"Process",style:"\
number w6 small muted",cell:({pid:e})=>e||de},{title:"Up",style:"number w6 small",cell:({started_at:e})=>e?pt(e):de},{title:"Restarts",style:"number w6",cell:({restarts:e})=>C(e)}];function hm({daemons:e=[]}){
return e.length>0&&l`<${q}>
		<${Re} label="Daemons" columns=${xb} rows=${e}
			id=${t=>t.name} />
	<//>`}function $m({nodes:e}){return e.flatMap(t=>{let n=e.length>1?` on ${So(t)}`:"";return(t.report?.daemons?.filter(s=>s.failing)??[]).map(s=>l`
			<${Sb} key="${t.id} ${s.name}" daemon=${s} where=${n} />
		`)})}function Sb({daemon:e,where:t}){let{name:n,last_output:o}=e;return l`<${q}>
		<${X} tone="bad"><b>Daemon <bdi>${n}</bdi> keeps failing${t}.</b> Last exit ${gm(e)}<//>
		${o&&l`<${ko} label="Last output of ${n}${t}">${o}<//>`}
	<//>`}function Tb({state:e,failing:t}){return t?l`<${me} tone="bad">Failing<//>`:e==="running"?l`<${me} tone="good">Running<//>`:l`<${me} tone="warn">${e==="stopping"?"Stopping":"Waiting"}<//>`}function gm({
last_exit:e,last_exit_at:t}){return l`<${pe} at=${t} />: ${e}`}var vs=e=>e.max_processes>e.processes;function bm(e){return e?[...e.workers.map(t=>({...t,host:`worker/${t.name}`,title:`Worker ${t.name}`})),{...e.web,host:"pages",title:"Pages"},...e.pools.map(t=>({
...t,host:`pool/${t.name}`,title:`Pool ${t.name}`}))].filter(vs):[]}function _m({scaling:e,range:t}){let n=j(fe("history/processes",{range:t}),t==="hour"?Te*2:rt),{data:o}=n;return o?l`<div class="plots">
		${e.map(s=>l`<${Mb} key=${s.host} of=${s} history=${o} />`)}
	</div>`:l`<div class="plots absent"><${se} of=${n} /></div>`}function Mb({of:{host:e,title:t,processes:n,max_processes:o},history:s}){let r=st(()=>{let i=s.hosts.find(({name:h})=>h===e);if(!i)return;
let c=oi(i.processes,i.processes.length),f=i.processes.map((h,m)=>s.from+m*s.step).slice(c),p=[{label:"Processes",colour:"accent",values:i.processes.slice(c),filled:!0},{label:"Busy",colour:"good",values:i.
busy.slice(c)},{label:"Least",colour:"faint",values:f.map(()=>n),dashed:!0},{label:"Most",colour:"faint",values:f.map(()=>o),dashed:!0}];return{times:f,lines:p}},[s,n,o]),a=i=>Number.isInteger(i)?String(
i):"";return r&&l`<${Mn} ...${r} title=${t} marks=${s.marks} format=${Ze} tick=${a} />`}function vm({params:e,overview:t}){let n=j("nodes",ye),o=n.data?.nodes,s=bm(o?.find(f=>f.self)?.report),r=qr(t.jobs.reserved>0),a=Wn(e),i=Lo(t)>0||!!e.match,c=i?o?.filter(f=>!Ob(f)):o;return l`<${ce} title="Workers">
			${i&&l`<${kt} label="Find a remote worker" value=${e.match} />`}
			${s.length>0&&l`<${Bn} range=${a} />`}
		<//>
		${o&&l`<${$m} nodes=${o} />`}
		${i&&l`<${Jd} params=${e} progressOf=${r} />`}
		${!o&&l`<${se} of=${n} />`}
		${c?.map(f=>l`
			${t.nodes.total>1&&l`<h2 class="part">${So(f)}</h2>`}
			${f.self&&s.length>0&&l`<${_m} scaling=${s} range=${a} />`}
			<${Pb} key=${f.id} node=${f} withRemote=${i} progressOf=${r} />
		`)}`}var Ob=({report:e})=>!!e&&!e.web.mode&&!e.daemons&&e.workers.length+e.pools.length===0;function Pb({node:e,withRemote:t,progressOf:n}){let{report:o}=e;if(!o)return l`<${X} tone=${e.up?"warn":"b\
ad"}>
			${e.up?$e(e.error):`Node ${So(e)} is down.`}
		<//>`;let s=o.workers.filter(c=>c.processes>0),r=s.filter(wm),a=s.filter(c=>!wm(c)),i=o.workers.filter(c=>c.processes===0).flatMap(c=>c.list);return l`
		${r.length===0&&!t&&l`<${q}>
			<${ne} title="No workers here">
				${o.web.mode?l`Add a <code>[[worker]]</code> with a script and its queues to pogod.toml,
						and run <code>pogod config reload</code>. Or start a remote worker.`:l`Start a remote worker, with <code>POGOD_URL</code> and <code>POGOD_TOKEN</code>.`}
			<//>
		<//>`}
		<${ym} workers=${r} progressOf=${n} />
		<${Ab} report=${o} />
		<${ym} workers=${a} progressOf=${n} />
		<${hm} daemons=${o.daemons} />
		${i.length>0&&l`<${q} title="Runs of schedules, and other processes">
			<${km} label="Other processes" list=${i} progressOf=${n} />
		<//>`}
	`}var wm=({kind:e,sweeper:t})=>e!=="schedule"&&!t;function ym({workers:e,progressOf:t}){return l`<div class="workers">
		${e.map(n=>l`<${Eb} key=${n.name} worker=${n} progressOf=${t} />`)}
	</div>`}var Cb=new Map([["waiting","Free"],["starting","Starting"],["draining","Stopping"],["running","Busy"]]);function km({label:e,list:t,progressOf:n}){return l`<${Re} label=${e} columns=${[{title:"\
Process",style:"w6 muted",cell:({pid:r})=>r||de},{title:"Job",style:"work",cell:({job:r,state:a})=>r?l`<div class="with-badge">
					<a class="row" href=${mt(r)}>
						${r.name?l`<${Pt} name=${r.name} />`:`${r.id} of ${r.queue}`}
					</a>
					${r.attempt>1&&l`<${me} tone="warn">Attempt ${r.attempt}<//>`}
				</div>
				<${Xn} of=${n(r)} running />`:l`<span class="muted">${Cb.get(a)??a}</span>`},{title:"Running",style:"number w6",cell:({job:r})=>r&&pt(r.since)},{title:"Stack",style:"buttons to-stack",cell:({job:r})=>r&&
l`<a aria-label="Stack of job ${r.id}"
				href=${T("job",{queue:r.queue,id:r.id,stack:"1"})}>Stack</a>`}]} rows=${t} id=${r=>`${r.pid} ${t.indexOf(r)}`} />`}function Eb({worker:e,progressOf:t}){let n=e.schedule?`Schedule ${e.schedule}`:e.
name,o=l`${n} ${e.stalled&&l`<${me} tone="bad">Stalled<//>`}`,s=Math.max(e.processes,e.list.length),r=vs(e)?` \xB7 ${xm(e)} processes`:"";return l`<${q} title=${o} aside="${e.running} of ${s} busy${r}">
		<div class="tags inside"><${Nb} worker=${e} /></div>
		<${km} label="Processes of ${e.name}" list=${e.list} progressOf=${t} />
		${e.last_error&&l`
			<footer class=${e.stalled?"stalled":"last-error"} title=${e.last_error}>
				<p>Last error <${pe} at=${e.last_error_at} />: ${pn(e.last_error)}</p>
			</footer>
		`}
	<//>`}function Nb({worker:{schedule:e,sweeper:t,queues:n}}){return t?l`<span class="muted">It sweeps the outbox, and takes no job.</span>`:e?l`<a class="tag" href=${T("schedule",{name:e})}>Its runs</a>`:
l`${n.slice(0,12).map(o=>l`<a class="tag" href=${T("queue",{name:o})}>${o}</a>`)}
		${n.length>12&&l`<span class="muted">and ${U(n.length-12,"more queue")}</span>`}`}var xm=e=>vs(e)?`${e.processes} to ${e.max_processes}`:`${e.processes}`,Rb=e=>vs(e)?e.current_processes:e.processes;
function Ab({report:{web:e,pools:t}}){let n={...e,name:`Pages, in ${e.mode} mode`,running:e.busy,queued:e.waiting,done:e.requests,failed:e.failures??null},o=[...e.mode?[n]:[],...t.map(r=>({...r,name:`\
Pool ${r.name}`}))],s=[{title:"Pages and pools",cell:r=>r.name},{title:"Busy",style:"number w6",cell:r=>`${r.running} of ${Rb(r)}`},o.some(vs)&&{title:"Processes",style:"number w7 small",cell:xm},{title:"\
Waiting",style:"number w6",cell:r=>C(r.queued)},{title:"Served",style:"number w8 small",cell:r=>C(r.done)},{title:"Failed",style:"number w6 small",cell:({failed:r})=>r===null?de:C(r)}];return o.length>
0&&l`<${q}>
		<${Re} label="Pages and pools" columns=${s} rows=${o}
			id=${r=>r.name} />
	<//>`}var Lb=new Map([["",[nm,""]],["pages",[jd,"pages","route"]],["queues",[bd,"queues"]],["queue",[wd,"queues","name"]],["jobs",[kd,"jobs"]],["job",[bu,"jobs","queue","id"]],["names",[Rd,"names"]],["name",
[Ad,"names","name","queue"]],["batches",[qc,"batches"]],["schedules",[fm,"schedules"]],["schedule",[dm,"schedules","name"]],["scheduled-task",[Zd,"schedules","id"]],["locks",[Td,"locks"]],["workers",[
vm,"workers"]],["channels",[Dc,"channels"]],["cluster",[Ic,"cluster"]]]);function Fb(){let e=wc(),[t,n]=V({}),o=we(!1);async function s(){if(!o.current){o.current=!0;try{n({data:await Ql()})}catch(r){
let a=it(r);n(i=>({data:[401,403].includes(a.status)?void 0:i.data,problem:a})),setTimeout(s,Te)}o.current=!1}}return We(()=>{s(),_o.addEventListener("refused",s),addEventListener("storage",s)},[]),t.
data?!Sr()||e.view==="sign-in"?l`<${mm} address=${e} onDone=${s} />`:l`<${qb} address=${e} onSignOut=${s} />`:l`<main class="alone" aria-busy=${!t.problem}><${se} of=${t} /></main>`}function qb({address:e,
onSignOut:t}){let{view:n,params:o}=e,s=j("overview",ye),{data:r,problem:a}=s;We(()=>r&&vc(r.at),[r]),Tc(),Ib();let[i,c,...f]=Lb.get(n)??[jb,"none"],p=JSON.stringify([n,f.map(y=>o[y])]),h=Sc(e,p),m=r&&
!a&&!r.nodes.leader&&n!==""&&n!=="cluster",_=r?l`<${Db} key=${p}>
			<${pm} address=${{view:n,params:o}}><${i} params=${o} overview=${r} /><//>
		<//>`:l`<${se} of=${s} />`;return l`<button class="skip" onClick=${()=>h.current?.focus()}>Skip to the content</button>
		<${Rc} entry=${c} overview=${r} away=${!!a} onSignOut=${t} />
		<main ref=${h} tabindex="-1">
			<div role="alert">
				${r&&a&&l`<${X} tone="bad">
					<b>${$e(a.message)}</b> What you see may be old. This page keeps trying.
				<//>`}
				${m&&l`<${X} tone="bad">
					<b>The cluster has no leader.</b> Nothing can change, and what you see may be old.
				<//>`}
			</div>
			${_}
		</main>
		<${Ec} />`}function Db({children:e}){let[t]=pc(n=>reportError(n));return t?l`<${X} tone="bad">
		<b>This view cannot be drawn.</b> If pogod was upgraded, reload the page.
		Otherwise this is a bug: ${String(t)}
	<//>`:e}function Ib(){Ot(()=>{let e=()=>document.querySelector("main input[type=search]");function t(n){if(!(n.key!=="/"||n.ctrlKey||n.metaKey)&&!document.querySelector("input:focus, dialog[open]")){
if(n.preventDefault(),e())return e()?.focus();addEventListener("hashchange",()=>setTimeout(()=>e()?.focus()),{once:!0}),Yn(T("jobs"))}}return addEventListener("keydown",t),()=>removeEventListener("key\
down",t)},[])}function jb(){return l`<${ce} title="Not found" />
		<${q}><${ne} title="No view has this address">Begin at <a href=${T("")}>the overview</a>.<//><//>`}document.body.replaceChildren();sc(l`<${Fb} />`,document.body);
